/**
 * The gate's exceptions for text that both sides wrote and that was deduplicated. `dueWords` handles the usual case, in
 * which both sides have more copies of a word than the base.
 */
import { sameStamp } from '../../notes/stamps/version-vector.ts';
import type { StampedLine } from '../../notes/stamps/lines.ts';
import { textOn, type LinePlace } from '../places/places.ts';
import { mapSides, type PerSide } from '../words/sides.ts';
import type { PlainMerge } from './plain-merge.ts';
import type { TouchedLines } from './touched-lines.ts';
import { countedWords, WordCounts } from './word-counts.ts';

/** A rule may drop words if it keeps a side's new line that consists mostly of them. Returns the words of such lines. */
export function equalLines(missing: WordCounts, result: readonly StampedLine[], { stamp }: PlainMerge): WordCounts {
  const isEqual = (text: string): boolean => 3 * WordCounts.in([text]).shared(missing) > 2 * countedWords(text).length;
  const ofSides = missing.size === 0 ? [] : result.filter((line) => !sameStamp(line.stamp, stamp));
  return WordCounts.in(ofSides.map(({ text }) => text).filter(isEqual));
}

/**
 * Returns existing words that both sides also inserted next to the same word. Word counts alone miss this if one side
 * deletes another copy:
 *
 *     base      Take bus. Bring a tea.
 *     side 0    Take a bus. Bring a tea.
 *     side 1    Take a bus. Bring tea.
 */
export function equalWords({ places, result, words }: TouchedLines, { histories, aligned }: PlainMerge): WordCounts {
  const deletedByBoth = histories.ids().flatMap((id) => (aligned.has(id) ? [] : (histories.baseOf(id)?.text ?? [])));
  const isContested = ({ isChanged }: LinePlace): boolean => !isChanged.includes(false);
  const [first, second] = newPairs(places, deletedByBoth);
  // One side may have deleted the same pair elsewhere, so also count each contested line separately. If both sides
  // deleted it, they merely moved it.
  const inOneLine = new WordCounts();
  for (const [a, b] of places.filter(isContested).map((place) => newPairs([place]))) inOneLine.add(a.within(b));
  const written = first.within(second).raiseTo(inOneLine.within(first)).raiseTo(inOneLine.within(second));
  const asLeft = new WordCounts();
  const asRight = new WordCounts();
  for (const [pair, count] of written.within(pairsIn(result.map(({ text }) => text)))) {
    const [left = '', right = ''] = pair.split(' ');
    asLeft.count(left, count);
    asRight.count(right, count);
  }
  return asLeft.raiseTo(asRight).within(words.base);
}

function newPairs(places: readonly LinePlace[], deleted: readonly string[] = []): PerSide<WordCounts> {
  const old = pairsIn([...places.map(({ base }) => base ?? ''), ...deleted]);
  return mapSides((side) => pairsIn(places.map((place) => textOn(place, side))).without(old));
}

/** Counts pairs of adjacent words. Pairs don't cross clauses, so joining two sentences or items creates no new ones. */
function pairsIn(lines: readonly string[]): WordCounts {
  const pairs = new WordCounts();
  for (const words of lines.flatMap((line) => line.split(/[.,!?] |[。，！？]/)).map(countedWords))
    for (const [i, word] of words.slice(1).entries()) pairs.count(`${words[i]} ${word}`);
  return pairs;
}
