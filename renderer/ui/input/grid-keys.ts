import { rowAfterKey } from './list-keys.ts';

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
    const row = current?.closest('li') ?? null;
    // Other elements in a row, such as a scrolling text, keep their keys.
    if (event.target !== current || event.altKey || event.ctrlKey || event.metaKey) return;
    const column = controlsOf(row).indexOf(current);
    const nextRow = rowAfterKey(event, [...list.children], row);
    const sideways = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (nextRow === undefined && sideways === undefined) return;
    event.preventDefault();
    if (sideways !== undefined) return controlsOf(row)[column + sideways]?.focus();
    // Only some rows have a control in front, so columns are aligned from the end.
    (controlsOf(nextRow).at(column - controlsOf(row).length) ?? controlsOf(nextRow)[0])?.focus();
  };
  const rows = new MutationObserver(markStop);
  rows.observe(list, { childList: true });
  list.addEventListener('focusin', markStop);
  list.addEventListener('keydown', move);
  markStop();
  return () => rows.disconnect();
}
