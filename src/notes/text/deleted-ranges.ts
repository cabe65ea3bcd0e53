// The state machine depends on this file, so changing its results requires a new feature level.
import type { ChangeSet, Text } from '@codemirror/state';

interface DeletedRange {
  readonly from: number;
  readonly to: number;
}

/** Returns the deleted and replaced parts of the text before the changes, in order. */
export function deletedRanges(changes: ChangeSet): DeletedRange[] {
  const deleted: DeletedRange[] = [];
  changes.desc.iterChangedRanges((from, to) => void (from < to && deleted.push({ from, to })));
  return deleted;
}

/** Returns the deleted ranges that include a line break of `text`. */
export function deletionsAcrossLines(changes: ChangeSet, text: Text): DeletedRange[] {
  return deletedRanges(changes).filter(({ from, to }) => text.lineAt(from).to < to);
}

/** Whether `changes` overlaps or is adjacent to any of the sorted ranges. */
export function touchesAny(changes: ChangeSet, ranges: readonly DeletedRange[]): boolean {
  let next = 0;
  let touches = false;
  changes.desc.iterChangedRanges((from, to) => {
    while ((ranges[next]?.to ?? Infinity) < from) next += 1;
    touches ||= (ranges[next]?.from ?? Infinity) <= to;
  });
  return touches;
}
