/**
 * Recognises unsigned comments across a passage's base and both sides. They come from other apps and have no ID, so
 * identical ones are told apart by their passages. Either mistake has a cost: a new comment that is taken for an old one
 * is lost if the other side removed that, and an old one that is taken for new loses the other side's reply.
 */
import type { TextRange } from '../../notes/text/text-range.ts';
import type { CommentFreeText } from '../../text/comment-free-text.ts';
import type { CriticMark } from '../../notes/text/critic-marks.ts';
import type { DiffBudget } from '../words/diff-budget.ts';
import { mapSides, type PerSide } from '../words/sides.ts';
import { WordBag } from '../words/word-bag.ts';
import {
  contextOf,
  mapBothWays,
  otherOccurrences,
  passageOf,
  sharedContext,
  unsignedCommentsIn,
  type MappedComment,
  type UnsignedComment,
} from './comment-anchors.ts';

type Pair = readonly [UnsignedComment, UnsignedComment];
/** Decides whether identical comments in two texts are the same comment. */
type Match<Comment = MappedComment> = (a: Comment, b: Comment) => boolean;

const isUnchanged: Match = (a, b) => passageOf(a) === passageOf(b) && overlaps(a.inOtherText, b);
/** A diff can mistake a common word that has moved for another occurrence, so the context counts as evidence too. */
const isMoved: Match = (a, b) =>
  passageOf(a) === passageOf(b) && (!a.isIntact || !b.isIntact || matchingSides(a, b) > 0);
const isReworded: Match = (a, b) => overlaps(a.inOtherText, b) && (!a.isIntact || !b.isIntact);
const isMovedAndReworded: Match = (a, b) => !a.isIntact && !b.isIntact;

/** Names each unsigned comment. A name is unique within a text, and shared by the same comment in the other texts. */
export function nameUnsignedComments(
  base: CommentFreeText,
  sides: PerSide<CommentFreeText>,
  budget: DiffBudget,
): Map<CriticMark, string> {
  const inBase = unsignedCommentsIn(base);
  const inSides = mapSides((side) => unsignedCommentsIn(sides[side]));
  const paired = inSides.flatMap((inSide) =>
    pairUp(inBase, inSide, [isUnchanged, isMoved, isReworded, isMovedAndReworded], budget),
  );
  // If only one side seems to have kept a comment, the merge removes it, so a guess could lose a new comment.
  const kept = [...Map.groupBy(paired, ([{ mark }]) => mark).values()].flatMap((pairs) =>
    pairs.length > 1 ? pairs : pairs.filter(([original, copy]) => !mayBeAnother(original, copy)),
  );
  const added = mapSides((side) => unpaired(inSides[side], kept));
  const addedByBoth = pairUp(added[0], added[1], [isUnchanged, isMoved], budget);

  const names = new Map([...inBase, ...inSides.flat()].map(({ mark }, i) => [mark, `unsigned ${i}`]));
  for (const [original, copy] of [...kept, ...addedByBoth]) names.set(copy.mark, names.get(original.mark) ?? '');
  return names;
}

/** Pairs comments whose passage and context are equal, which needs no diff, and then tries each match on the rest. */
function pairUp(
  first: readonly UnsignedComment[],
  second: readonly UnsignedComment[],
  matches: readonly Match[],
  budget: DiffBudget,
): Pair[] {
  let pairs = pairWhere(first, second, (a, b) => passageOf(a) === passageOf(b) && matchingSides(a, b) === 2);
  const rest = mapBothWays(unpaired(first, pairs), unpaired(second, pairs), budget);
  for (const match of matches)
    pairs = [...pairs, ...pairWhere(unpaired(rest[0], pairs), unpaired(rest[1], pairs), match)];
  return pairs;
}

/** Pairs identical comments that match, in document order. */
function pairWhere<Comment extends UnsignedComment>(
  first: readonly Comment[],
  second: readonly Comment[],
  match: Match<Comment>,
): Pair[] {
  const bySource = Map.groupBy(second, ({ mark }) => mark.source);
  return first.flatMap((each): Pair[] => {
    const candidates = bySource.get(each.mark.source) ?? [];
    const index = candidates.findIndex((candidate) => match(each, candidate));
    return index < 0 ? [] : candidates.splice(index, 1).map((match) => [each, match]);
  });
}

function unpaired<Comment extends UnsignedComment>(comments: readonly Comment[], pairs: readonly Pair[]): Comment[] {
  const paired = new Set(pairs.flat().map(({ mark }) => mark));
  return comments.filter(({ mark }) => !paired.has(mark));
}

/** Whether `copy` could just as well be a new comment, written by someone who removed `original`. */
function mayBeAnother(original: UnsignedComment, copy: UnsignedComment): boolean {
  const passage = passageOf(original);
  const rivals = otherOccurrences(passage, copy);
  if (passageOf(copy) === passage) {
    const [before, after] = sharedContext(original, copy);
    return rivals.map((rival) => sharedContext(original, rival)).some((fit) => fit[0] >= before && fit[1] >= after);
  }
  const hasSurvived = original.from < original.to && rivals.length > otherOccurrences(passage, original).length;
  const isRelated = matchingSides(original, copy) > 0 || WordBag.of(passage).shared(WordBag.of(passageOf(copy))) > 0;
  return hasSurvived || !isRelated;
}

/** Counts the sides, before and after, on which two passages have the same context. */
function matchingSides(a: UnsignedComment, b: UnsignedComment): number {
  const ofB = contextOf(b);
  return contextOf(a).filter((text, side) => text === ofB[side]).length;
}

/** Adjacent ranges do not overlap, but an empty range overlaps whatever it touches. */
function overlaps(a: TextRange, b: TextRange): boolean {
  if (a.from === a.to || b.from === b.to) return a.from <= b.to && b.from <= a.to;
  return a.from < b.to && b.from < a.to;
}
