/**
 * A comment that one side has resolved stays resolved, wherever the other side has moved its passage. The rules only
 * compare the marks of lines that they pair up, so they miss a line that was both moved and reworded, or joined to another.
 */
import { ChangeSet } from '@codemirror/state';
import type { LineId, StampedLine } from '../notes/stamps/lines.ts';
import type { CommentFreeText } from '../notes/text/comment-free-text.ts';
import { marksOfPlace, threadsOf } from '../notes/text/comment-threads.ts';
import { criticMarksIn, mayHaveCriticMarks, withoutCriticMarks, type CriticMark } from '../notes/text/critic-marks.ts';
import type { PlainMerge } from './gate/plain-merge.ts';
import { otherSide, sides, type Side } from './words/sides.ts';
import { WordBag } from './words/word-bag.ts';

/** Returns the change that removes resolved comments from the merged text. New replies to them stay. */
export function removeResolvedComments({ marks, sourceLength }: CommentFreeText, plain: PlainMerge): ChangeSet {
  const resolved = resolvedComments(plain);
  const isResolved = ({ source }: CriticMark): boolean => resolved.has(source);
  const removed = threadsOf(marks)
    .threads.flatMap(({ places }) => places)
    .flatMap((place) => {
      const comments = place.tail.filter(({ type }) => type === 'comment');
      return comments.every(isResolved) ? marksOfPlace(place) : comments.filter(isResolved);
    });
  return ChangeSet.of(
    removed.map(({ from, to }) => ({ from, to })),
    sourceLength,
  );
}

/**
 * Returns the comments that both sides have seen, and that one of them has removed without deleting their passage. Only a
 * signed comment can be recognised on another line.
 */
function resolvedComments(plain: PlainMerge): Set<string> {
  const { histories, notes } = plain;
  const bases = histories
    .ids()
    .flatMap((id) => histories.baseOf(id) ?? [])
    .filter((base) => mayHaveCriticMarks(base.text) && histories.commonStepAfter(base) === undefined);
  const present = notes.map(({ text }) => new Set(criticMarksIn(text.toString()).map(({ source }) => source)));
  const resolved = new Set<string>();
  for (const base of bases)
    for (const { comments, places } of threadsOf(criticMarksIn(base.text)).threads) {
      const passage = withoutCriticMarks(base.text.slice(places[0].from, places[0].to));
      for (const { source } of comments.filter(({ signature }) => signature !== null)) {
        const [side, other] = sides.filter((each) => present[each]?.has(source) === false);
        if (side !== undefined && other === undefined && hasKept(passage, base.id, side, plain)) resolved.add(source);
      }
    }
  return resolved;
}

/** Whether `side` still has a passage, either in its original line or in a line that it has moved the words to. */
function hasKept(passage: string, original: LineId, side: Side, { lines, histories }: PlainMerge): boolean {
  const textBefore = ({ id }: StampedLine): string =>
    (histories.baseOf(id) ?? lines[otherSide(side)].find((line) => line.id === id))?.text ?? '';
  const sought = WordBag.of(passage);
  const hasPassage = (words: WordBag): boolean => sought.size > 0 && words.shared(sought) === sought.size;
  return lines[side].some((line) => {
    if (line.id === original) return passage !== '' && withoutCriticMarks(line.text).includes(passage);
    if (histories.isCommon(line.stamp)) return false;
    const words = WordBag.of(line.text);
    return hasPassage(words) && hasPassage(words.without(WordBag.of(textBefore(line))));
  });
}
