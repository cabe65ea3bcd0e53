/**
 * Finds old texts among the new lines of a side. `- [ ] Pay the farm` is found as the same line, else as `- [x] Pay the farm`
 * with another marker, else as `- [ ] Pay the old farm` with similar words.
 */
import { groupBy } from '../places/group-by.ts';
import { newLine, textOn, type LinePlace } from '../places/places.ts';
import type { Effort } from '../words/effort.ts';
import { saysSomething, splitMarker } from '../words/line-syntax.ts';
import type { Side } from '../words/sides.ts';
import { WordBag } from '../words/word-bag.ts';

/** The share of their words that two lines must have in common. */
const leastLikeness = 0.6;
/** A word that more lines have does not help to find one. */
const mostLinesWithWord = 60;
const wordsSearched = 3;

interface OldText {
  readonly text: string;
}

export interface FoundLine {
  readonly place: LinePlace;
  /** The new line has all words of the old one. */
  readonly hasAllWords: boolean;
}

interface Match extends FoundLine {
  readonly likeness: number;
}

/** Each new line is the destination of at most one old text. */
export function findAgain(
  oldTexts: readonly OldText[],
  order: readonly LinePlace[],
  side: Side,
  effort: Effort,
): Map<OldText, FoundLine> {
  const found = new Map<OldText, FoundLine>();
  const free = new Set(order.filter((place) => saysSomething(newLine(place, side)?.text ?? '')));
  const missing = (): OldText[] => oldTexts.filter((old) => !found.has(old));
  const pairEqual = (keyOf: (text: string) => string): void => {
    const byKey = groupBy([...free].reverse(), (place) => keyOf(textOn(place, side)));
    for (const old of missing()) {
      const place = byKey.get(keyOf(old.text))?.pop();
      if (place !== undefined && free.delete(place)) found.set(old, { place, hasAllWords: true });
    }
  };
  pairEqual((text) => text);
  pairEqual((text) => splitMarker(text).body);
  if (free.size === 0 || found.size === oldTexts.length) return found;

  const mostSimilar = searchByWords(order, side, effort);
  const matches = missing().flatMap((old) => mostSimilar(old.text).map((match) => ({ old, match })));
  for (const { old, match } of matches.sort((a, b) => b.match.likeness - a.match.likeness))
    if (free.delete(match.place)) found.set(old, match);
  return found;
}

/**
 * Returns a search for the one line that is most like a text. It searches old lines too: a new `Day 3 at the office` is not the
 * deleted `Day 1 at the office` if `Day 2 at the office` is just as similar.
 */
function searchByWords(order: readonly LinePlace[], side: Side, effort: Effort): (text: string) => Match[] {
  const lines = order.map((place) => ({ place, words: WordBag.of(textOn(place, side)) }));
  const occurrences = lines.flatMap((line) => line.words.distinct().map((word) => ({ word, line })));
  const byWord = groupBy(occurrences, ({ word }) => word);
  const linesWithRarestWords = (words: WordBag): Set<(typeof lines)[number]> => {
    const lists = words.distinct().map((word) => byWord.get(word) ?? []);
    const useful = lists.filter(({ length }) => length > 0 && length <= mostLinesWithWord);
    const rarest = useful.sort((a, b) => a.length - b.length).slice(0, wordsSearched);
    return new Set(rarest.flat().map(({ line }) => line));
  };
  return (text) => {
    const words = WordBag.of(text);
    const candidates = linesWithRarestWords(words);
    if (!effort.spend(candidates.size * words.size)) return [];
    const [best, next] = Array.from(candidates, ({ place, words: other }): Match => {
      const shared = words.shared(other);
      return { place, likeness: (2 * shared) / (words.size + other.size), hasAllWords: shared === words.size };
    }).sort((a, b) => b.likeness - a.likeness);
    const isClear = best !== undefined && best.likeness >= leastLikeness && best.likeness > (next?.likeness ?? 0);
    return isClear ? [best] : [];
  };
}
