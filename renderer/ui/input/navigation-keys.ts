/** The keys that all lists and menus share. */

export const rowsPerPage = 10;

/**
 * A `list` stops at its ends, whereas the arrow keys wrap around in a `menu`. The `options` of a text field are like a
 * menu, but leave Home and End to the text.
 */
export type ListKind = 'list' | 'menu' | 'options';

const steps: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowUp: -1,
  PageDown: rowsPerPage,
  PageUp: -rowsPerPage,
  End: Infinity,
  Home: -Infinity,
};

/** Returns the index to which a key moves, or undefined for other keys. `index` is -1 if no row is current. */
export function indexAfterKey(
  { key, altKey }: { readonly key: string; readonly altKey: boolean },
  index: number,
  count: number,
  kind: ListKind,
): number | undefined {
  const step = steps[key];
  if (step === undefined || altKey || count === 0) return undefined;
  if (kind === 'options' && !Number.isFinite(step)) return undefined;
  const next = index + step;
  const last = count - 1;
  if (kind !== 'list' && Math.abs(step) === 1) return next < 0 ? last : next % count;
  return Math.max(0, Math.min(last, next));
}
