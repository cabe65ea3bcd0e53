/**
 * A name or number can span several words. Merging changes to different parts would invent a third one, so they
 * conflict.
 *
 *     base          side 0         side 1        never
 *     王小明         李小明          王小红         李小红
 *     Anna Smith    Maria Smith    Anna Jones    Maria Jones
 *     3月14日        4月14日         3月20日        4月20日
 */
import { hasWords, isCjkToken } from '../../text/tokens.ts';
import { isSpellingVariant } from './likeness.ts';
import { definedLabel, isProse } from './line-syntax.ts';
import { WordBag } from './word-bag.ts';
import type { SideChange, WordChange } from './word-changes.ts';

const number =
  /^(?:\d.*|[〇零一二两三四五六七八九十百千万亿]+|one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|(?:thir|four|fif|six|seven|eigh|nine)teen|(?:twen|thir|for|fif|six|seven|eigh|nine)ty|hundred|thousand|million)$/i;
const numberSeparator = /^[\s–:：年月点时]$/;
/** Digits in an HTML tag, footnote or URL aren't an amount. */
const references = /<[^<>]{1,500}>|\[\^[^\s[\]]{1,100}\]|\]\([^()]{1,1000}\)|https?:\/\/\S+/g;
const chineseUnit = /^[元块个张份杯瓶斤次人]$/;
const maxTokensBetween = 5;
const longestChineseName = 3;

/** Returns adjacent changes from different sides that fall within the same name or number. */
export function changesInOneName(base: readonly string[], changes: readonly SideChange[]): SideChange[] {
  const sorted = [...changes].sort((a, b) => a.from - b.from || a.to - b.to);
  return sorted.flatMap((left, i) => {
    const right = sorted[i + 1];
    if (right === undefined || right.side === left.side) return [];
    if (right.from < left.to || right.from - left.to > maxTokensBetween) return [];
    const between = base.slice(left.to, right.from);
    const parts = [partOf(base, left), partOf(base, right)];
    const isOne = isOneNumber(parts, between) || isOneName(parts, between) || isOneChineseName(parts, between);
    return isOne ? [left, right] : [];
  });
}

/**
 * Whether a line contains a number, as in `bus 3`, `two coffees` and `打车三十元`. List numbering doesn't count, nor do
 * spelled-out numbers in prose.
 */
export function hasNumber(line: string): boolean {
  const words = definedLabel(line) === undefined ? WordBag.of(line.replace(references, ' ')).words : [];
  // A Chinese numeral only counts before a unit: `三明治` (sandwich) merely starts with the character for three.
  const isSpelledOut = (word: string, i: number): boolean =>
    isNumber(word) && word !== 'one' && (!isCjkToken(word) || chineseUnit.test(words[i + 1] ?? ''));
  return words.some((word, i) => /\p{N}/u.test(word) || (isSpelledOut(word, i) && !isProse(line)));
}

interface ChangedPart {
  readonly before: readonly string[];
  readonly after: readonly string[];
}

function partOf(base: readonly string[], { from, to, insert }: WordChange): ChangedPart {
  return { before: base.slice(from, to), after: insert };
}

function isOneNumber(parts: readonly ChangedPart[], between: readonly string[]): boolean {
  return (
    parts.every(replacesNumber) &&
    between.every((token) => token !== '\n' && (isNumber(token) || numberSeparator.test(token)))
  );
}

/** Capitalised words next to each other form one name. Two corrected spellings still mean the same person, and so may merge. */
function isOneName(parts: readonly ChangedPart[], between: readonly string[]): boolean {
  const isCapitalised = (token: string): boolean => /^\p{Lu}/u.test(token);
  const replacesName = (part: ChangedPart): boolean =>
    replacesOnly(part, isCapitalised) && !isSpellingVariant(part.before.join(''), part.after.join(''));
  return parts.every(replacesName) && between.every((token) => token === ' ' || isCapitalised(token));
}

/** Chinese doesn't mark word boundaries, so short changes are grouped if only one or two characters separate them. */
function isOneChineseName(parts: readonly ChangedPart[], between: readonly string[]): boolean {
  const isShort = (tokens: readonly string[]): boolean =>
    tokens.length <= longestChineseName && tokens.every(isCjkToken);
  if (!parts.every((part) => isShort(part.before) && isShort(part.after) && !replacesNumber(part))) return false;
  const areSingleCharacters = parts.every(({ before, after }) => before.length === 1 && after.length === 1);
  return between.length <= (areSingleCharacters ? 2 : 1) && between.every(isCjkToken);
}

function replacesNumber(part: ChangedPart): boolean {
  return replacesOnly(part, isNumber);
}

function replacesOnly({ before, after }: ChangedPart, isOfKind: (word: string) => boolean): boolean {
  return [before, after].every((tokens) => tokens.some(hasWords) && tokens.filter(hasWords).every(isOfKind));
}

function isNumber(token: string): boolean {
  return number.test(token);
}
