/**
 * Recognises unsigned comments across a passage's base and both sides. They come from other apps and have no ID, so
 * identical ones are told apart by the words that they are about. Positions would not do, because text can move.
 */
import type { CommentFreeText } from '../../notes/text/comment-free-text.ts';
import { threadsOf } from '../../notes/text/comment-threads.ts';
import { readComment, type CriticMark } from '../../notes/text/critic-marks.ts';
import { groupBy } from '../places/group-by.ts';
import { mapSides, type PerSide } from '../words/sides.ts';

/** A comment without a passage is taken to be about this many characters before it. */
const impliedPassageLength = 8;
/** The number of characters on each side that tell a passage from the same words elsewhere. */
const contextLength = 4;

interface Occurrence {
  readonly mark: CriticMark;
  /** The text that contains it, without marks. */
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

type Pair = readonly [Occurrence, Occurrence];

/** Names each unsigned comment. A name is unique within a text, and shared by the same comment in the other texts. */
export function nameUnsignedComments(base: CommentFreeText, sides: PerSide<CommentFreeText>): Map<CriticMark, string> {
  const [inBase, inSides] = [occurrencesIn(base), mapSides((side) => occurrencesIn(sides[side]))];
  const names = new Map([...inBase, ...inSides.flat()].map(({ mark }, i) => [mark, `unsigned ${i}`]));
  const kept = inSides.flatMap((inSide) => pairWithBase(inBase, inSide));
  const added = mapSides((side) => unpaired(inSides[side], kept));
  const addedByBoth = pairBy(passageOf, added[0], added[1]);
  for (const [original, copy] of [...kept, ...addedByBoth]) names.set(copy.mark, names.get(original.mark) ?? '');
  return names;
}

function occurrencesIn(note: CommentFreeText): Occurrence[] {
  const places = threadsOf(note.marks).threads.flatMap((thread) => thread.places);
  return places.flatMap((place) => {
    const [start, to] = [note.positionOf(place.from), note.positionOf(place.to)];
    const from = start < to ? start : Math.max(0, to - impliedPassageLength);
    const marks = place.tail.filter(({ type, source }) => type === 'comment' && readComment(source).signature === null);
    return marks.map((mark) => ({ mark, text: note.text, from, to }));
  });
}

/** Pairs a side's comments with those of the base, starting with the most certain matches. */
function pairWithBase(inBase: readonly Occurrence[], inSide: readonly Occurrence[]): Pair[] {
  const inSameContext = pairBy(excerptOf, inBase, inSide);
  const inNewContext = pairBy(passageOf, unpaired(inBase, inSameContext), unpaired(inSide, inSameContext));
  const intact = [...inSameContext, ...inNewContext];
  const [old, own] = [bySource(unpaired(inBase, intact)), bySource(unpaired(inSide, intact))];
  const reworded = [...old].flatMap(([source, each]) => pairReworded(each, own.get(source) ?? []));
  return [...intact, ...reworded];
}

/** Pairs identical comments that are about the same words, in document order. */
function pairBy(
  wordsOf: (each: Occurrence) => string,
  first: readonly Occurrence[],
  second: readonly Occurrence[],
): Pair[] {
  const keyOf = (each: Occurrence): string => each.mark.source + wordsOf(each);
  const candidates = groupBy(second, keyOf);
  return [...groupBy(first, keyOf)].flatMap(([key, each]) => zip(each, candidates.get(key) ?? []));
}

/**
 * Pairs identical comments whose passages differ. Usually the passage has been reworded, as when “tea” becomes
 * “milk”. But if both texts say “tea and milk”, then one comment was removed and another was added.
 */
function pairReworded(old: readonly Occurrence[], own: readonly Occurrence[]): Pair[] {
  const looksRemoved = (each: Occurrence): boolean => own[0]?.text.includes(excerptOf(each)) === true;
  const looksAdded = (each: Occurrence): boolean => old[0]?.text.includes(excerptOf(each)) === true;
  const pairs = zip(moveToEnd(old, looksRemoved), moveToEnd(own, looksAdded));
  return pairs.filter(([before, after]) => !(looksRemoved(before) && looksAdded(after)));
}

function unpaired(occurrences: readonly Occurrence[], pairs: readonly Pair[]): Occurrence[] {
  const paired = new Set(pairs.flat());
  return occurrences.filter((each) => !paired.has(each));
}

function zip(first: readonly Occurrence[], second: readonly Occurrence[]): Pair[] {
  return first.flatMap((each, i): Pair[] => (second[i] === undefined ? [] : [[each, second[i]]]));
}

function moveToEnd(occurrences: readonly Occurrence[], test: (each: Occurrence) => boolean): Occurrence[] {
  return [...occurrences.filter((each) => !test(each)), ...occurrences.filter(test)];
}

const bySource = (occurrences: readonly Occurrence[]) => groupBy(occurrences, ({ mark }) => mark.source);

const passageOf = ({ text, from, to }: Occurrence): string => text.slice(from, to);

const excerptOf = ({ text, from, to }: Occurrence): string =>
  text.slice(Math.max(0, from - contextLength), to + contextLength);
