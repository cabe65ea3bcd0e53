import type { Text } from '@codemirror/state';
import { ChangeSet } from '@codemirror/state';
import { changesToJson } from './change-json.ts';
import { surrogateSafeLength } from './unicode.ts';

interface TextReplacement {
  readonly from: number;
  readonly to: number;
  readonly insert: Text;
}

/**
 * Splits a change so that `first` inserts at most `maxInserted` characters and has at most `maxParts` parts.
 * Applying `first` and then `rest` has the same effect as `changes`. `rest` is null if no split is necessary.
 */
export function splitChanges(
  changes: ChangeSet,
  maxInserted: number,
  maxParts: number,
): { readonly first: ChangeSet; readonly rest: ChangeSet | null } {
  // Each changed range needs up to two parts: itself and the unchanged text after it. There may also be one leading
  // part.
  const maxPlaces = Math.max(1, Math.floor((maxParts - 1) / 2));
  const first: TextReplacement[] = [];
  const rest: TextReplacement[] = [];
  let space = maxInserted;
  let shift = 0; // from positions of the old text to positions after `first`
  changes.iterChanges((from, to, _fromB, _toB, insert) => {
    const full = rest.length > 0 || first.length >= maxPlaces;
    const taken = full ? 0 : wholeLength(insert, space);
    if (!full && taken === insert.length) {
      first.push({ from, to, insert });
      space -= insert.length;
      shift += insert.length - (to - from);
    } else if (taken > 0) {
      first.push({ from, to, insert: insert.slice(0, taken) });
      shift += taken - (to - from);
      rest.push({ from: to + shift, to: to + shift, insert: insert.slice(taken) });
    } else {
      rest.push({ from: from + shift, to: to + shift, insert });
    }
  });
  if (rest.length === 0 && changesToJson(changes).length <= maxParts) return { first: changes, rest: null };
  // A new change set joins adjacent changes into one part.
  const firstChanges = ChangeSet.of(first, changes.length);
  if (rest.length === 0) return { first: firstChanges, rest: null };
  return { first: firstChanges, rest: ChangeSet.of(rest, firstChanges.newLength) };
}

/** Returns the length of `insert` that fits into `space` without splitting a surrogate pair. */
function wholeLength(insert: Text, space: number): number {
  if (insert.length <= space) return insert.length;
  return surrogateSafeLength(insert.sliceString(0, space + 1), space);
}
