/**
 * Distinguishes two wordings of the same statement from two statements that merely share a pattern.
 *
 *     The bus leaves at nine from the gate.    The bus leaves from the gate at ten.    nearly equal
 *     - 用Python写脚本,再测试                    - 用 Python 写脚本，再测试                nearly equal
 *     - Send the invoice to Meier              - Send the invoice to Okafor            two things
 */
import { withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import { isCjkToken } from '../../text/tokens.ts';
import { areFilledDifferently } from '../lines/blocks.ts';
import { isSpellingVariant } from '../words/likeness.ts';
import { isRow, splitMarker } from '../words/line-syntax.ts';
import { hasNumber } from '../words/names-and-numbers.ts';
import { WordBag } from '../words/word-bag.ts';
import type { NoteStatement } from './statements.ts';

export interface Wording extends NoteStatement {
  readonly bag: WordBag;
}

/** The fraction of their words that two wordings must share. */
const leastShare = 0.7;
/**
 * The minimum length of a duplicate, in words. Shorter statements, such as `Agreed.`, can legitimately appear twice,
 * especially under different headings.
 */
const leastWords = { together: 2.5, apart: 7 } as const;
/** At this length or more, a few different words don't make it a different statement. */
const longWords = { together: 5, apart: 14 } as const;
const spacesAtChinese = /(?<=\p{sc=Han}\p{P}?) |(?<=\w) (?=\p{sc=Han})/gu;
const article = /^(?:an?|the|[的了])$/;

/** Prepares a statement for comparison, ignoring case, spaces, punctuation and character width. */
export function wordingOf(statement: NoteStatement): Wording {
  return { ...statement, bag: bagOf(statement.text) };
}

export function areNearlyEqual(a: Wording, b: Wording): boolean {
  const areTogether = a.context === b.context;
  if (areTogether && a.type !== 'section' && isRespaced(a, b)) return true;
  if (shareOf(a.bag, b.bag) < leastShare) return false;
  const length = Math.min(lengthOf(a.bag), lengthOf(b.bag));
  if (a.type === 'section') return length >= leastWords.apart && areOneSection(a, b);
  if (length < leastWords[areTogether ? 'together' : 'apart']) return false;
  if (a.type === 'entry' && b.type === 'entry') return areOneEntry(a, b, length);
  return length >= longWords[areTogether ? 'together' : 'apart'] || onlyAddsWords(a.bag, b.bag);
}

/**
 * Whether two statements differ only in spacing, case or character width, like `买水(2箱)` and `买水（2 箱）`, or `2kg Apples`
 * and `2 kg apples`. These count as equal however short they are.
 */
function isRespaced(a: Wording, b: Wording): boolean {
  const bodyOf = ({ text }: Wording): string =>
    splitMarker(text)
      .body.replace(/ *\| */g, '|')
      .trim();
  const hasSameWords = a.bag.words.join('') === b.bag.words.join('');
  return hasSameWords && bodyOf(a) !== bodyOf(b);
}

/** List entries often share a pattern, so a different name, number or heading means a different entry. */
function areOneEntry(a: Wording, b: Wording, length: number): boolean {
  // Identical entries that were both kept are two expenses, or belong to two forms (lines/equal-lines.ts).
  if (a.text === b.text && (hasNumber(a.text) || length < leastWords.apart)) return false;
  if (length < longWords.apart || isRow(a.text)) return a.context === b.context && onlyAddsWords(a.bag, b.bag);
  return ![a.bag.without(b.bag), b.bag.without(a.bag)].every(({ words }) => hasNumber(words.join(' ')));
}

/** Sections about different days, or forms filled in with different names, are not duplicates. */
function areOneSection(a: Wording, b: Wording): boolean {
  const linesOf = ({ text }: Wording): string[] => text.normalize('NFKC').replace(spacesAtChinese, '').split('\n');
  return onlyAddsWords(bagOf(a.context), bagOf(b.context)) && !areFilledDifferently(linesOf(a), linesOf(b));
}

/** Returns true if the longer text contains all the other's words in order, apart from articles and typos. */
function onlyAddsWords(a: WordBag, b: WordBag): boolean {
  const [short = [], long = []] = [a, b]
    .map(({ words }) => words.filter((word, i) => i === words.length - 1 || !article.test(word)))
    .sort((x, y) => x.length - y.length);
  let found = 0;
  for (const word of long) {
    const wanted = short[found] ?? '';
    if (word === wanted || (Math.min(word.length, wanted.length) > 5 && isSpellingVariant(word, wanted))) found += 1;
  }
  return found === short.length;
}

/** A URL counts as one word, so that two links to the same site don't look alike. */
function bagOf(text: string): WordBag {
  const { body } = splitMarker(withoutCriticMarks(text));
  const withAddresses = body.replace(/https?:\/\/[!-~]+/g, (address) => address.replace(/\W/g, ''));
  return WordBag.of(withAddresses.normalize('NFKC').replace(/[\p{P}`$<>]/gu, ' '));
}

const shareOf = (a: WordBag, b: WordBag): number => (2 * a.shared(b)) / Math.max(1, a.size + b.size);

/** Returns a length in words, counting three Chinese characters as two words. */
function lengthOf({ words, size }: WordBag): number {
  return size - words.filter(isCjkToken).length / 3;
}
