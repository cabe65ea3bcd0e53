const rowsPerPage = 10;

/** Returns the row to which a key moves the focus, or undefined for other keys. The focus stops at both ends. */
export function rowAfterKey<Row>({ key, altKey }: KeyboardEvent, rows: readonly Row[], current: Row): Row | undefined {
  const steps: Readonly<Record<string, number>> = {
    ArrowDown: 1,
    ArrowUp: -1,
    PageDown: rowsPerPage,
    PageUp: -rowsPerPage,
    End: Infinity,
    Home: -Infinity,
  };
  const step = steps[key];
  if (step === undefined || altKey) return undefined;
  return rows[Math.max(0, Math.min(rows.length - 1, rows.indexOf(current) + step))];
}

/** An attachment for a list with one button in each row. Tab stops only at the last focused one, and the arrow keys reach the others. */
export function rovingTabIndex(list: HTMLElement): () => void {
  const buttons = (): HTMLElement[] => [...list.querySelectorAll('button')];
  const update = (): void => {
    const all = buttons();
    const stop = all.find((each) => each === document.activeElement) ?? all.find(({ tabIndex }) => tabIndex === 0);
    for (const button of all) button.tabIndex = button === (stop ?? all[0]) ? 0 : -1;
  };
  const keydown = (event: KeyboardEvent): void => {
    const next = event.target instanceof HTMLElement ? rowAfterKey(event, buttons(), event.target) : undefined;
    if (next === undefined) return;
    event.preventDefault();
    next.focus();
  };
  const rows = new MutationObserver(update);
  rows.observe(list, { childList: true });
  list.addEventListener('focusin', update);
  list.addEventListener('keydown', keydown);
  update();
  return () => rows.disconnect();
}
