// The state machine depends on this file, so changing its results requires a new feature level.
import type { ChangeSet, Text } from '@codemirror/state';
import type { TextRange } from './text-range.ts';

/** Returns the deleted and replaced parts of the text before the changes, in order. */
export function deletedRanges(changes: ChangeSet): TextRange[] {
  const deleted: TextRange[] = [];
  changes.desc.iterChangedRanges((from, to) => void (from < to && deleted.push({ from, to })));
  return deleted;
}

/** Whether the range contains whitespace or directly follows it. Correcting the last letters of a word does neither. */
export function includesWordStart({ from, to }: TextRange, text: Text): boolean {
  return from === 0 || /[ \t\n]/.test(text.sliceString(from - 1, to));
}

/** Whether `changes` overlaps or is adjacent to any of the sorted ranges. */
export function touchesAny(changes: ChangeSet, ranges: readonly TextRange[]): boolean {
  let next = 0;
  let touches = false;
  changes.desc.iterChangedRanges((from, to) => {
    while ((ranges[next]?.to ?? Infinity) < from) next += 1;
    touches ||= (ranges[next]?.from ?? Infinity) <= to;
  });
  return touches;
}
