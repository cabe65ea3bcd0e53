/** Guarantees that importing a review never changes the text of a note. The functions yield, so that a member stays responsive. */
import { ChangeSet, Text } from '@codemirror/state';
import { differsOnlyInComments } from '../../markdown/only-comments.ts';
import { criticMarksIn } from '../../notes/text/critic-marks.ts';
import type { Splice } from '../../notes/text/splices.ts';
import { diffText } from '../../text/text-diff.ts';

const documentOf = (text: string): Text => Text.of(text.split('\n'));

export const applySplices = (text: string, splices: readonly Splice[]): string =>
  ChangeSet.of(splices, text.length, '\n').apply(documentOf(text)).toString();

/**
 * Checks that inserting `marks` (new threads and replies), which turned `before` into `after`, added nothing but
 * comments.
 */
export function addsOnlyComments(before: string, after: string, marks: readonly Splice[]): Generator<void, boolean> {
  const added = new Set(marks.flatMap(({ insert }) => criticMarksIn(insert)).map(({ source }) => source));
  return differsOnlyInComments(before, after, ({ source }) => added.has(source));
}

/**
 * Rebases the marks over edits made while the file was being read. Returns null if they no longer fit, or if someone
 * has already added them.
 */
export function* rebaseReview(
  planned: string,
  current: string,
  marks: readonly Splice[],
): Generator<void, readonly Splice[] | null> {
  if (current === planned) return marks;
  const present = new Set(criticMarksIn(current).map(({ source }) => source));
  const added = marks.flatMap(({ insert }) => criticMarksIn(insert));
  if (added.some(({ type, source }) => type === 'comment' && present.has(source))) return null;
  const changes = diffText(documentOf(planned), documentOf(current));
  let at = 0;
  const moved = marks.map(({ from, insert }) => {
    at = Math.max(at, changes.mapPos(from, insert.endsWith('{==') ? 1 : -1));
    return { from: at, to: at, insert };
  });
  return (yield* addsOnlyComments(current, applySplices(current, moved), moved)) ? moved : null;
}
