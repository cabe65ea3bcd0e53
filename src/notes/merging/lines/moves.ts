/** A move is a deletion and an insertion. Pairing them by text lets the other side's change or deletion apply at the new place. */
import type { EarlierLine } from '../../stamps/earlier-lines.ts';
import { sameEdit, type EditName } from '../../stamps/lines.ts';
import { groupBy } from '../places/group-by.ts';
import { newLine, otherSide, sides, vacate, type AlignedLines, type LinePlace, type Side } from '../places/places.ts';
import type { Effort } from '../words/effort.ts';
import { splitMarker } from '../words/line-syntax.ts';
import { saysSomething } from '../words/merge-line.ts';
import { WordBag } from '../words/word-bag.ts';

/** The share of their words that two lines must have in common. */
const leastLikeness = 0.6;
const mostCandidates = 60;

/** Returns the new places of the moved lines. Afterwards, each of them has the lines of both sides. */
export function pairMoves(alignment: AlignedLines, effort: Effort): Set<LinePlace> {
  const moved = new Set<LinePlace>();
  const destinations = sides.map((mover) => {
    const gone = alignment.places.filter((place) => isGone(place, mover));
    return findAgain<LinePlace | EarlierLine>(
      [...gone, ...alignment.deletedByBoth],
      alignment.orders[mover],
      mover,
      effort,
    );
  });
  const replaced = sides.map(() => new Map<LinePlace, LinePlace>());
  const move = (from: LinePlace, { place, isCertain }: Destination, side: Side, base: string | null): void => {
    const [line, pasted] = [from.lines[side], place.lines[otherSide(side)]];
    place.lines[side] = line && pasted && { ...line, id: pasted.id };
    place.isChanged[side] = from.isChanged[side];
    place.base = base;
    place.hasOldBase = from.hasOldBase;
    place.rivalBases = from.rivalBases;
    if (!isCertain && from.isChanged[side]) place.finding = 'doubt';
    const emptied = from.lines[otherSide(side)];
    vacate(from);
    if (emptied !== null) from.result = [{ ...emptied, stamp: alignment.stamp }];
    replaced[side]?.set(from, place);
    moved.add(place);
  };
  for (const mover of sides)
    for (const [from, to] of destinations[mover] ?? [])
      if ('owner' in from) move(from, to, otherSide(mover), from.base);
  for (const line of alignment.deletedByBoth) {
    const [first, second] = destinations.map((found) => found.get(line));
    if (first && second && first.isCertain && second.isCertain) move(second.place, first, 1, line.text);
  }
  for (const mover of sides) {
    const isDeleted = deletionTest(alignment, mover);
    for (const [from, { place }] of destinations[mover] ?? [])
      if (!('owner' in from) && isDeleted(from, place)) vacate(place);
  }
  for (const [side, order] of alignment.orders.entries())
    for (const [i, place] of order.entries()) order[i] = replaced[side]?.get(place) ?? place;
  return moved;
}

/** A person who cuts the text of a line may leave the empty line behind. */
function isGone({ lines, base }: LinePlace, side: Side): boolean {
  const [own, other] = [lines[side], lines[otherSide(side)]];
  if (base === null || own?.text === base || !saysSomething(base)) return false;
  return own === null || (!saysSomething(own.text) && saysSomething(other?.text ?? ''));
}

/** Returns a test for a line that `mover` has moved and the other side has deleted, and does not have elsewhere. */
function deletionTest({ notes }: AlignedLines, mover: Side): (line: EarlierLine, place: LinePlace) => boolean {
  const other = otherSide(mover);
  const texts = new Set(notes[other].text.iterLines());
  const deleters = notes.map(({ earlier }) => new Map(earlier.map(({ id, replacedBy }) => [id, replacedBy])));
  // An unanswered cut that was made again has deleted the line on both sides, and the pasted line must stay.
  const isDoubtful = (edit: EditName | null | undefined): boolean =>
    edit === null ||
    (edit !== undefined && notes.some(({ repeated }) => repeated.some((each) => sameEdit(each.edit, edit))));
  return ({ id, text }, place) => {
    const pasted = newLine(place, mover);
    const isByOne = deleters[other]?.get(id)?.editor === pasted?.edit?.editor;
    return pasted?.text === text && !texts.has(text) && !isByOne && !deleters.some((each) => isDoubtful(each.get(id)));
  };
}

interface Destination {
  readonly place: LinePlace;
  /** The new line has all words of the old one. */
  readonly isCertain: boolean;
}

/** Finds the lines that are gone from a side among its new lines: first by equal text, then by similar words. */
function findAgain<Gone extends LinePlace | EarlierLine>(
  gone: readonly Gone[],
  order: readonly LinePlace[],
  mover: Side,
  effort: Effort,
): Map<Gone, Destination> {
  const found = new Map<Gone, Destination>();
  const textOf = (each: LinePlace | EarlierLine): string => ('owner' in each ? (each.base ?? '') : each.text);
  const free = new Set(order.filter((place) => saysSomething(newLine(place, mover)?.text ?? '')));
  const pair = (from: Gone, place: LinePlace | undefined, isCertain: boolean): void => {
    if (place !== undefined && !found.has(from) && free.delete(place)) found.set(from, { place, isCertain });
  };
  for (const keyOf of [(text: string) => text, (text: string) => splitMarker(text).body]) {
    const byKey = groupBy([...free].reverse(), ({ lines }) => keyOf(lines[mover]?.text ?? ''));
    for (const from of gone) if (!found.has(from)) pair(from, byKey.get(keyOf(textOf(from)))?.pop(), true);
  }
  if (free.size === 0 || found.size === gone.length) return found;
  const similar = similarLines(order, mover, free, effort);
  const matches = gone.flatMap((from) =>
    found.has(from) ? [] : similar(textOf(from)).map((match) => ({ from, ...match })),
  );
  for (const { from, place, isCertain } of matches.sort((a, b) => b.likeness - a.likeness))
    pair(from, place, isCertain);
  return found;
}

/** Returns a search for the free line that is most like a text. In a list of similar lines, an old line may be as close. */
function similarLines(
  order: readonly LinePlace[],
  side: Side,
  free: ReadonlySet<LinePlace>,
  effort: Effort,
): (text: string) => (Destination & { readonly likeness: number })[] {
  const lines = order.map((place) => ({ place, words: WordBag.of(place.lines[side]?.text ?? '') }));
  const byWord = groupBy(
    lines.flatMap((line) => line.words.distinct().map((word) => ({ word, line }))),
    ({ word }) => word,
  );
  return (text) => {
    const words = WordBag.of(text);
    const rarest = words
      .distinct()
      .map((word) => byWord.get(word) ?? [])
      .filter(({ length }) => length > 0 && length <= mostCandidates);
    const candidates = new Set(
      rarest
        .sort((a, b) => a.length - b.length)
        .slice(0, 3)
        .flat()
        .map(({ line }) => line),
    );
    if (!effort.spend(candidates.size * words.size)) return [];
    const [best, next] = Array.from(candidates, ({ place, words: other }) => {
      const shared = words.shared(other);
      return { place, likeness: (2 * shared) / (words.size + other.size), isCertain: shared === words.size };
    }).sort((a, b) => b.likeness - a.likeness);
    const isClear = best !== undefined && best.likeness >= leastLikeness && best.likeness > (next?.likeness ?? 0);
    return isClear && free.has(best.place) ? [best] : [];
  };
}
