import type { Text } from '@codemirror/state';
import { surrogateSafeLength } from '../notes/text/unicode.ts';
import { fold, unfoldRange, type TextBounds } from '../text/fold.ts';

/**
 * Splits a query into folded words. Text without spaces, such as Chinese, counts as one word, as does a quoted phrase.
 * The closing quote is optional.
 */
export function searchWords(query: string): readonly string[] {
  const found = fold(query).matchAll(/(?<![a-z\d])"([^"]+)"?|(?:[^\s"]|(?<=[a-z\d])")+/g);
  const words = Array.from(found, ([word, phrase]) => phrase?.trim().replace(/\s+/g, ' ') ?? word);
  return [...new Set(words)].filter((word) => word !== '');
}

/**
 * Returns the first occurrence of the words as a phrase, or else of the longest word. Returns null if any word is
 * missing.
 */
export function findBestMatch(folded: string, words: readonly string[]): TextBounds | null {
  const together = placeOf(folded, words.join(' '));
  if (together !== null || !words.every((word) => placeOf(folded, word) !== null)) return together;
  const longest = words.reduce((best, word) => (word.length > best.length ? word : best), '');
  return placeOf(folded, longest);
}

/** A space in a phrase matches any whitespace, including line breaks. */
function placeOf(folded: string, phrase: string, start = 0): TextBounds | null {
  const [first = '', ...others] = phrase.split(' ');
  const spaces = /\s+/y;
  for (let from = folded.indexOf(first, start); from !== -1; from = folded.indexOf(first, from + 1)) {
    let to = from + first.length;
    const follows = (word: string): boolean => {
      spaces.lastIndex = to;
      if (!spaces.test(folded) || !folded.startsWith(word, spaces.lastIndex)) return false;
      to = spaces.lastIndex + word.length;
      return true;
    };
    if (others.every(follows)) return [from, to];
  }
  return null;
}

/** Returns all occurrences of the words in a short text, sorted and with overlaps merged. */
export function wordRanges(text: string, words: readonly string[]): readonly TextBounds[] {
  const folded = fold(text);
  const ranges: TextBounds[] = [];
  for (const word of words) {
    for (let place = placeOf(folded, word); place !== null; place = placeOf(folded, word, place[1]))
      ranges.push(unfoldRange(text, place));
  }
  const merged: TextBounds[] = [];
  for (const [from, to] of ranges.sort(([a], [b]) => a - b)) {
    const last = merged.at(-1);
    if (last !== undefined && from <= last[1]) merged[merged.length - 1] = [last[0], Math.max(last[1], to)];
    else merged.push([from, to]);
  }
  return merged;
}

const excerptLength = 200;
/**
 * How many characters an excerpt shows before the match: few enough to keep it visible in a narrow list, even in
 * Chinese.
 */
const lengthBefore = 30;

/** Returns an excerpt of the line around a match, with a leading ellipsis if it starts mid-line. */
export function excerptAround(text: Text, [place]: TextBounds): string {
  const line = text.lineAt(place);
  const from = Math.max(line.from, place - lengthBefore);
  const part = text.sliceString(from, Math.min(line.to, from + excerptLength + 1));
  const whole = part.slice(0, surrogateSafeLength(part, Math.min(excerptLength, part.length)));
  if (from === line.from) return whole;
  // Trim a partial word or a lone surrogate.
  const before = whole.slice(0, place - from).replace(/^(?:\S{0,15}\s+|\p{Surrogate})/u, '');
  return `…${before}${whole.slice(place - from)}`;
}
