// The state machine depends on this file, so changing its results requires a new feature level.
import { ChangeSet } from '@codemirror/state';

/** Replaces a range with `insert`. Offsets are in UTF-16 code units of the text before all splices of the list. */
export interface Splice {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}
export type SplicesResult =
  | { readonly type: 'changes'; readonly changes: ChangeSet }
  | { readonly type: 'invalid'; readonly message: string };

/**
 * Converts a script's splices to a change set. Splices must be in ascending order without overlap. Line breaks are
 * normalised to `\n`, which is safe because a script, unlike an editor, has no copy of the text.
 */
export function changesFromSplices(splices: readonly Splice[], textLength: number): SplicesResult {
  let end = 0;
  for (const [i, { from, to, insert }] of splices.entries()) {
    const place = `Splice ${i} (${from}..${to})`;
    if (!Number.isSafeInteger(from) || !Number.isSafeInteger(to) || from < 0 || to < from)
      return invalid(`${place} is not a range.`);
    if (to > textLength) return invalid(`${place} exceeds the text, which has ${textLength} characters.`);
    if (from < end)
      return invalid(
        `${place} starts before the end of the previous one (${end}): splices must be in ascending order.`,
      );
    if (!insert.isWellFormed()) return invalid(`${place} inserts half of a surrogate pair.`);
    end = to;
  }
  const changes = splices.map(({ from, to, insert }) => ({ from, to, insert: withPlainLineBreaks(insert) }));
  return { type: 'changes', changes: ChangeSet.of(changes, textLength, '\n') };
}

/** A note never contains a carriage return. */
export function withPlainLineBreaks(text: string): string {
  return text.replace(/\r\n?/g, '\n');
}

function invalid(message: string): SplicesResult {
  return { type: 'invalid', message };
}
