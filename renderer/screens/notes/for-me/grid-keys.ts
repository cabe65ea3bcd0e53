const controlsOf = (parent: Element | null | undefined): HTMLElement[] => [
  ...(parent?.querySelectorAll<HTMLElement>('input, button') ?? []),
];

/** Makes a list whose rows have several controls one Tab stop. Up and down keep the column, left and right the row. */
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
    const targets: Readonly<Record<string, HTMLElement | undefined>> = {
      ArrowLeft: controlsOf(row)[column - 1],
      ArrowRight: controlsOf(row)[column + 1],
      ArrowUp: controlsOf(row?.previousElementSibling)[column],
      ArrowDown: controlsOf(row?.nextElementSibling)[column],
      Home: controlsOf(list.firstElementChild)[column],
      End: controlsOf(list.lastElementChild)[column],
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
