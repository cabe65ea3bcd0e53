/**
 * Words that continue a line mean something else, or nothing, beside any other words. So such an insertion is outdated
 * once its neighbour is gone. Whole new lines continue nothing, and stay acceptable.
 */
import { commonEnds } from '../notes/text/common-ends.ts';
import { lineMarksOf, type SuggestedInsertion } from './suggested-insertions.ts';
import { wordsOf } from './tokens.ts';

/** Whether each part of an insertion still has a word that it continued, if its passage now reads `present`. */
export function keepsContinuedWords(insertion: SuggestedInsertion, present: string): boolean {
  const { quoted } = insertion;
  if (present === quoted) return true;
  const was = wordsOf(quoted.toLowerCase());
  const is = wordsOf(present.toLowerCase());
  const corrected = was.filter((word, i) => isSpellingOf(word, is[i] ?? ''));
  if (is.length === was.length && 2 * corrected.length >= was.length && !quoted.includes('\n')) return true;
  // A sentence that was typed over the passage may happen to contain the word.
  const isKept = (word: string | undefined, farEnd: 0 | -1): boolean =>
    word !== undefined && is.includes(word) && (is.length <= was.length || is.at(farEnd) === was.at(farEnd));
  return continuingPositions(insertion).every(
    (at) =>
      isKept(wordsOf(quoted.slice(0, at).toLowerCase()).at(-1), 0) ||
      isKept(wordsOf(quoted.slice(at).toLowerCase())[0], -1),
  );
}

/** Returns the positions in the quotation at which an insertion adds to an existing line. */
export function continuingPositions({ quoted, parts }: SuggestedInsertion): number[] {
  return parts.flatMap(({ at, text }) => {
    const lines = text.split('\n');
    const startsLine = lineMarksOf(quoted).length >= at;
    const adjoining = (startsLine ? lines.at(-1) : lines[0]) ?? '';
    return (lines.length === 1 || lineMarksOf(adjoining) !== adjoining) && quoted !== '' ? at : [];
  });
}

/** A correction keeps a word's first character, and at least half of it. */
function isSpellingOf(word: string, other: string): boolean {
  const { start, end } = commonEnds(word, other);
  return start > 0 && 2 * (start + end) >= Math.max(word.length, other.length);
}
