/** Separates the comment markup in a change from its text. The state machine uses this, so results change only with a feature level. */
import type { ChangeDesc, Text } from '@codemirror/state';
import { criticMarksIn, mayHaveCriticMarks, withoutCriticMarks } from '../text/critic-marks.ts';
import type { TypedChange } from './typed-ranges.ts';

interface AppliedChange {
  readonly changes: ChangeDesc;
  readonly before: Text;
  readonly after: Text;
}

/** True if a change leaves the text as it is, apart from its comments. Compares whole lines, because a diff may cut through a mark. */
export function changesOnlyComments(change: AppliedChange): boolean {
  const { was, is } = changedLines(change);
  return was !== is && withoutCriticMarks(was) === withoutCriticMarks(is);
}

/**
 * Splits a comment-only change into two steps that touch nothing but markup: removing the old marks and inserting the
 * new ones. A script or merge may have rewritten the commented text too, but its words must keep their author.
 */
export function markupSteps(change: AppliedChange): TypedChange[][] {
  const { start, was, is } = changedLines(change);
  const removals = criticMarksIn(was).map(({ from, to }) => ({
    from: start + from,
    to: start + to,
    length: 0,
    by: null,
  }));
  let inserted = 0;
  const insertions = criticMarksIn(is).map(({ from, to }) => {
    const at = start + from - inserted;
    inserted += to - from;
    return { from: at, to: at, length: to - from, by: null };
  });
  return [removals, insertions];
}

function changedLines({ changes, before, after }: AppliedChange): { start: number; was: string; is: string } {
  let start = before.length;
  let end = 0;
  changes.iterChangedRanges((from, to) => ([start, end] = [Math.min(start, from), to]));
  const { from } = before.lineAt(start);
  const { to } = before.lineAt(end);
  return {
    start: from,
    was: before.sliceString(from, to),
    is: after.sliceString(from, to + after.length - before.length),
  };
}

/**
 * A faster `changesOnlyComments` for changes from an editor, which only adds and removes whole marks. An ordinary
 * keystroke costs almost nothing.
 */
export function editsOnlyComments(edit: AppliedChange): boolean {
  const { changes, before, after } = edit;
  return (deletesMarks(changes, before) || deletesMarks(changes.invertedDesc, after)) && changesOnlyComments(edit);
}

export function deletesMarks(changes: ChangeDesc, before: Text): boolean {
  let deletes = false;
  changes.iterChangedRanges((from, to) => (deletes ||= from < to && mayHaveCriticMarks(before.sliceString(from, to))));
  return deletes;
}

/** Returns the ranges that the changes delete, excluding marks. */
export function deletionsOfText(changes: readonly TypedChange[], before: Text): TypedChange[] {
  return changes.flatMap(({ from, to, by }) => {
    const marks = criticMarksIn(before.sliceString(from, to));
    const ends = [...marks.map((mark) => from + mark.from), to];
    return ends.map((end, i) => ({ from: from + (marks[i - 1]?.to ?? 0), to: end, length: 0, by }));
  });
}
