import type { ChangeSet, Text } from '@codemirror/state';
import type { Splice } from './splices.ts';
import { diffText } from './text-diff.ts';

/**
 * Moves changes of an earlier text to the present one. Leaves out each change whose range someone has edited or whose word
 * someone has continued, so nothing that was typed since is deleted.
 */
export function lateSplices(changes: ChangeSet, earlier: Text, present: Text): Splice[] {
  const since = earlier.eq(present) ? null : diffText(earlier, present);
  const splices: Splice[] = [];
  changes.iterChanges((start, end, _fromAfter, _toAfter, inserted) => {
    const from = Math.max(since?.mapPos(start, 1) ?? start, splices.at(-1)?.to ?? 0);
    const to = from + end - start;
    const isSame = present.sliceString(from, to) === earlier.sliceString(start, end);
    const isContinued = start < end && isWithinWord(present, to) && !isWithinWord(earlier, end);
    if (isSame && !isContinued) splices.push({ from, to, insert: inserted.toString() });
  });
  return splices;
}

const isWithinWord = (text: Text, position: number): boolean =>
  /^[\p{L}\p{N}]{2}$/u.test(text.sliceString(position - 1, position + 1));
