const controlsOf = (parent: Element | null | undefined): HTMLElement[] => [
  ...(parent?.querySelectorAll<HTMLElement>('input, button') ?? []),
];

/** Makes a list with several controls per row a single Tab stop, navigated like a grid with the arrow keys. */
export function gridKeys(list: HTMLElement): () => void {
  let current: HTMLElement | undefined;
  const markStop = (): void => {
    const controls = controlsOf(list);
    current =
      controls.find((each) => each === document.activeElement) ??
      (current?.isConnected === true ? current : controls[0]);
    for (const control of controls) control.tabIndex = control === current ? 0 : -1;
  };
  const move = (event: KeyboardEvent): void => {
    const row = current?.closest('li');
    if (current === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
    const column = controlsOf(row).indexOf(current);
    // Only some rows have a control in front, so columns are aligned from the end.
    const inColumn = (other: Element | null | undefined): HTMLElement | undefined =>
      controlsOf(other).at(column - controlsOf(row).length) ?? controlsOf(other)[0];
    const targets: Readonly<Record<string, HTMLElement | undefined>> = {
      ArrowLeft: controlsOf(row)[column - 1],
      ArrowRight: controlsOf(row)[column + 1],
      ArrowUp: inColumn(row?.previousElementSibling),
      ArrowDown: inColumn(row?.nextElementSibling),
      Home: inColumn(list.firstElementChild),
      End: inColumn(list.lastElementChild),
    };
    if (event.key in targets) event.preventDefault();
    targets[event.key]?.focus();
  };
  const rows = new MutationObserver(markStop);
  rows.observe(list, { childList: true });
  list.addEventListener('focusin', markStop);
  list.addEventListener('keydown', move);
  markStop();
  return () => rows.disconnect();
}
