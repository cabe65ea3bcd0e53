/**
 * A comment that one side has resolved stays resolved, wherever the other side has taken its passage. The rules only
 * compare the marks of lines that they pair up, so they miss a line that was both moved and reworded, or joined to another.
 */
import { ChangeSet } from '@codemirror/state';
import type { StampedLine } from '../notes/stamps/lines.ts';
import type { CommentFreeText } from '../notes/text/comment-free-text.ts';
import { marksOfPlace, threadsOf } from '../notes/text/comment-threads.ts';
import { criticMarksIn, mayHaveCriticMarks, withoutCriticMarks, type CriticMark } from '../notes/text/critic-marks.ts';
import type { PlainMerge } from './gate/plain-merge.ts';
import { sides, type Side } from './words/sides.ts';

/** Returns the change that removes resolved comments from the merged text. New replies to them stay. */
export function removeResolvedComments({ marks, sourceLength }: CommentFreeText, plain: PlainMerge): ChangeSet {
  const resolved = resolvedComments(plain);
  const isResolved = ({ source }: Pick<CriticMark, 'source'>): boolean => resolved.has(source);
  const removed = threadsOf(marks).threads.flatMap(({ comments, places }) => {
    const ofThread = places.flatMap(marksOfPlace);
    return comments.every(isResolved) ? ofThread : ofThread.filter(isResolved);
  });
  return ChangeSet.of(
    removed.map(({ from, to }) => ({ from, to })),
    sourceLength,
  );
}

/** Returns the comments that both sides have seen, and that one of them has removed without deleting their passage. */
function resolvedComments(plain: PlainMerge): Set<string> {
  const { histories, notes } = plain;
  const bases = histories.ids().flatMap((id) => histories.baseOf(id) ?? []);
  const present = notes.map(({ text }) => new Set(criticMarksIn(text.toString()).map(({ source }) => source)));
  const resolved = new Set<string>();
  for (const base of bases.filter(({ text }) => mayHaveCriticMarks(text)))
    for (const { comments, places } of threadsOf(criticMarksIn(base.text)).threads) {
      const passage = withoutCriticMarks(base.text.slice(places[0].from, places[0].to));
      for (const { source } of comments) {
        const [side, other] = sides.filter((each) => present[each]?.has(source) === false);
        if (side !== undefined && other === undefined && hasKept(passage, base, side, plain)) resolved.add(source);
      }
    }
  return resolved;
}

/** Whether `side` still has the passage, in its original line or in one that it has written or changed since. */
function hasKept(passage: string, base: StampedLine, side: Side, { lines, histories }: PlainMerge): boolean {
  const candidates = lines[side].filter(({ id, stamp }) => id === base.id || !histories.isCommon(stamp));
  return passage !== '' && candidates.some(({ text }) => withoutCriticMarks(text).includes(passage));
}
