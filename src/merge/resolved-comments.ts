/**
 * A comment that one side has resolved stays resolved, wherever the other side has moved its passage. The rules only
 * compare the marks of lines that they pair up, so they miss a line that was both moved and reworded, or joined to another.
 */
import { ChangeSet } from '@codemirror/state';
import type { LineId, StampedLine } from '../notes/stamps/lines.ts';
import type { CommentFreeText } from '../text/comment-free-text.ts';
import { marksOfPlace, threadsOf, type CommentThread, type ThreadOccurrence } from '../text/comment-threads.ts';
import {
  criticMarksIn,
  labelOf,
  mayHaveCriticMarks,
  withoutCriticMarks,
  type CriticMark,
} from '../notes/text/critic-marks.ts';
import type { PlainMerge } from './gate/plain-merge.ts';
import { otherSide, sides, type Side } from './words/sides.ts';
import { WordBag } from './words/word-bag.ts';

/** Returns the change that removes resolved comments from the merged text. New replies to them stay. */
export function removeResolvedComments({ marks, sourceLength }: CommentFreeText, plain: PlainMerge): ChangeSet {
  const removed = removedMarks(plain);
  const resolved = resolvedComments(removed, plain);
  const isResolved = ({ source }: CriticMark): boolean => resolved.has(source);
  const { threads } = threadsOf(marks);
  const ofThreads = threads
    .flatMap(({ places }) => places)
    .flatMap((place) => {
      const comments = place.tail.filter(({ type }) => type === 'comment');
      return comments.every(isResolved) ? marksOfPlace(place) : comments.filter(isResolved);
    });
  const strayStarts = marks.filter((mark) => removed.has(mark.source) && isStrayStart(mark, threads));
  return ChangeSet.of(
    [...ofThreads, ...strayStarts].map(({ from, to }) => ({ from, to })),
    sourceLength,
  );
}

/** Whether a mark is the labelled start of a thread that is gone. Its passage spanned several lines, and only the first has moved. */
function isStrayStart(mark: CriticMark, threads: readonly CommentThread[]): boolean {
  const label = mark.type === 'start' ? labelOf(mark) : null;
  return label !== null && !threads.some(({ key }) => key === label);
}

/** Maps the source of each mark that both sides have seen, and that only one of them has removed, to that side. */
function removedMarks(plain: PlainMerge): ReadonlyMap<string, Side> {
  const present = plain.notes.map(({ text }) => new Set(criticMarksIn(text.toString()).map(({ source }) => source)));
  const removed = new Map<string, Side>();
  for (const { source } of commentedBases(plain).flatMap(({ text }) => criticMarksIn(text))) {
    const [side, other] = sides.filter((each) => present[each]?.has(source) === false);
    if (side !== undefined && other === undefined) removed.set(source, side);
  }
  return removed;
}

function commentedBases({ histories }: PlainMerge): StampedLine[] {
  return histories
    .ids()
    .flatMap((id) => histories.baseOf(id) ?? [])
    .filter((base) => mayHaveCriticMarks(base.text) && histories.commonStepAfter(base) === undefined);
}

/** Returns the comments that were removed without their passage. Only a signed comment can be recognised on another line. */
function resolvedComments(removed: ReadonlyMap<string, Side>, plain: PlainMerge): Set<string> {
  const resolved = new Set<string>();
  for (const base of commentedBases(plain))
    for (const { comments, places } of threadsOf(criticMarksIn(base.text)).threads) {
      const passage = passageIn(base.text, places[0]);
      for (const { source } of comments.filter(({ signature }) => signature !== null)) {
        const side = removed.get(source);
        if (side !== undefined && hasKept(passage, base.id, side, plain)) resolved.add(source);
      }
    }
  return resolved;
}

/** Returns the part of a thread's passage that is in its last line. */
function passageIn(line: string, { start, tail, from, to }: ThreadOccurrence): string {
  const startsEarlier = start === null && tail[0]?.type === 'end';
  return withoutCriticMarks(line.slice(startsEarlier ? 0 : from, to));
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
