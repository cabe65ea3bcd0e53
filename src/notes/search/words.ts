import type { Text } from '@codemirror/state';
import { wholePairsLength } from '../text/unicode.ts';
import { fold, unfoldRange, type TextRange } from '../text/fold.ts';

/**
 * Returns the folded words of a query. Text without spaces, for example Chinese, is one word, and so is a phrase in quotation
 * marks. The second mark may still be missing.
 */
export function searchWords(query: string): readonly string[] {
  const found = fold(query).matchAll(/(?<![a-z\d])"([^"]+)"?|(?:[^\s"]|(?<=[a-z\d])")+/g);
  const words = Array.from(found, ([word, phrase]) => phrase?.trim().replace(/\s+/g, ' ') ?? word);
  return [...new Set(words)].filter((word) => word !== '');
}

/** Returns the first place of the words one after another, or else of the longest word. Null if a word is missing. */
export function wordPlace(folded: string, words: readonly string[]): TextRange | null {
  const together = placeOf(folded, words.join(' '));
  if (together !== null || !words.every((word) => placeOf(folded, word) !== null)) return together;
  const longest = words.reduce((best, word) => (word.length > best.length ? word : best), '');
  return placeOf(folded, longest);
}

/** A space in a phrase stands for any white space, also for a line break. */
function placeOf(folded: string, phrase: string, start = 0): TextRange | null {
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

/** Returns all places of the words in a short text, in ascending order and without overlaps. */
export function wordRanges(text: string, words: readonly string[]): readonly TextRange[] {
  const folded = fold(text);
  const ranges: TextRange[] = [];
  for (const word of words) {
    for (let place = placeOf(folded, word); place !== null; place = placeOf(folded, word, place[1]))
      ranges.push(unfoldRange(text, place));
  }
  const merged: TextRange[] = [];
  for (const [from, to] of ranges.sort(([a], [b]) => a - b)) {
    const last = merged.at(-1);
    if (last !== undefined && from <= last[1]) merged[merged.length - 1] = [last[0], Math.max(last[1], to)];
    else merged.push([from, to]);
  }
  return merged;
}

const excerptLength = 200;
/** Short enough that the place is visible in a narrow list, also in Chinese. */
const lengthBefore = 30;

/** Returns a part of the line around a place. Begins with an ellipsis if the beginning of the line is missing. */
export function excerptAround(text: Text, [place]: TextRange): string {
  const line = text.lineAt(place);
  const from = Math.max(line.from, place - lengthBefore);
  const part = text.sliceString(from, Math.min(line.to, from + excerptLength + 1));
  const whole = part.slice(0, wholePairsLength(part, Math.min(excerptLength, part.length)));
  if (from === line.from) return whole;
  // Removes the rest of a word, or of a character.
  const before = whole.slice(0, place - from).replace(/^(?:\S{0,15}\s+|\p{Surrogate})/u, '');
  return `…${before}${whole.slice(place - from)}`;
}
