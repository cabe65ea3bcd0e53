/** `pending` holds the uncommitted ranges of the text, in ascending order. */
export interface ReadOnlyText {
  readonly text: string;
  readonly pending: readonly (readonly [from: number, to: number])[];
}

export type ReadOnlyNote = (note: string) => Promise<ReadOnlyText>;

/** Splits the text at the boundaries of its pending ranges. */
export function splitByPending({
  text,
  pending,
}: ReadOnlyText): readonly { readonly text: string; readonly waits: boolean }[] {
  const found: { text: string; waits: boolean }[] = [];
  let at = 0;
  for (const [from, to] of pending) {
    if (from > at) found.push({ text: text.slice(at, from), waits: false });
    if (to > from) found.push({ text: text.slice(from, to), waits: true });
    at = Math.max(at, to);
  }
  if (at < text.length) found.push({ text: text.slice(at), waits: false });
  return found;
}
