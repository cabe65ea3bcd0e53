/** Distinguishes an edited text from a replacement. */
import { commonTextEnds } from '../../notes/text/common-ends.ts';
import { wordWeightOf } from '../../text/tokens.ts';
import { WordBag } from './word-bag.ts';

/** Spelling corrections are only detected up to this many word pairs. */
const maxComparisons = 400;

/**
 * Returns true if other words have taken the place of at least half of a text.
 *
 *     Buy milk → Renew our insurance    replaced
 *     Buy milk → Buy bread              replaced
 *     Buy mlik → Buy milk and eggs      only changed
 */
export function isReplaced(base: string, text: string): boolean {
  const before = WordBag.of(base);
  const after = WordBag.of(text);
  const removed = before.without(after).words;
  const added = after.without(before).words;
  const checksSpelling = removed.length * added.length <= maxComparisons;
  const lost = removed.filter((old) => !checksSpelling || !added.some((word) => isSpellingVariant(old, word)));
  const weigh = (words: readonly string[]): number => words.reduce((sum, word) => sum + wordWeightOf(word), 0);
  return added.length > 0 && lost.length > 0 && 2 * weigh(lost) >= weigh(before.words);
}

/**
 * Whether one word is a spelling correction of the other, like “towl” and “towel”, or “teh” and “the”. Numbers never
 * are.
 */
export function isSpellingVariant(a: string, b: string): boolean {
  if (/\d/.test(a + b)) return false;
  const lettersOf = (word: string): string => Array.from(word).sort().join('');
  if (a.length === b.length && lettersOf(a) === lettersOf(b)) return true;
  const { start, end } = commonTextEnds(a, b);
  const longer = Math.max(a.length, b.length);
  return longer - start - end <= Math.min(2, longer / 4);
}
