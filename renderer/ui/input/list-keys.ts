import { on } from 'svelte/events';
import { indexAfterKey, type ListKind } from './navigation-keys.ts';

/** Like `indexAfterKey`, but returns the row. */
export function rowAfterKey<Row>(
  event: KeyboardEvent,
  rows: readonly Row[],
  current: Row | null,
  kind: ListKind = 'list',
): Row | undefined {
  const index = indexAfterKey(event, current === null ? -1 : rows.indexOf(current), rows.length, kind);
  return index === undefined ? undefined : rows[index];
}

/** An attachment for a field that filters a list. Down moves on to the first result. */
export function leadsToResults(list: () => HTMLElement | null): (field: HTMLElement) => () => void {
  return (field) =>
    on(field, 'keydown', (event) => {
      if (event.key !== 'ArrowDown' || event.isComposing) return;
      event.preventDefault();
      list()?.querySelector<HTMLElement>('input, button')?.focus();
    });
}

/** An attachment for a list with one button or summary in each row. Tab stops only at the last focused one, and the arrow keys reach the others. */
export function rovingTabIndex(list: HTMLElement): () => void {
  const buttons = (): HTMLElement[] =>
    [...list.children].flatMap((row) => row.querySelector<HTMLElement>('summary, button') ?? []);
  const update = (): void => {
    const all = buttons();
    const stop = all.find((each) => each === document.activeElement) ?? all.find(({ tabIndex }) => tabIndex === 0);
    for (const button of all) button.tabIndex = button === (stop ?? all[0]) ? 0 : -1;
  };
  const keydown = (event: KeyboardEvent): void => {
    const current = buttons().find((each) => each === event.target);
    const next = current && rowAfterKey(event, buttons(), current);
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
