/**
 * Words that continue a line mean something else, or nothing, beside any other words. So such an insertion is outdated
 * once its neighbour is gone. Whole new lines continue nothing, and stay acceptable.
 */
import { commonEnds } from '../notes/text/common-ends.ts';
import { lineMarksOf, type SuggestedInsertion } from './suggested-insertions.ts';
import { hasWords, wordsOf } from './tokens.ts';

/** The quotation on each side of an inserted part, and what its passage reads now. */
interface Surroundings {
  readonly left: string;
  readonly right: string;
  readonly present: string;
}

/** Whether each part of an insertion still has a word that it continued, if its passage now reads `present`. */
export function keepsContinuedWords(insertion: SuggestedInsertion, present: string): boolean {
  const { quoted } = insertion;
  if (present === quoted) return true;
  return continuingPositions(insertion).every((at) =>
    keepsNeighbour(onOwnLine({ left: quoted.slice(0, at), right: quoted.slice(at), present })),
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

/** A passage cannot start or end with a space, so it may reach into a line that has nothing to do with the new words. */
function onOwnLine(whole: Surroundings): Surroundings {
  const above = whole.left.split('\n');
  const below = whole.right.split('\n');
  const left = above.at(-1) ?? '';
  const right = below[0] ?? '';
  const line = left + right;
  const isAlone = above.length === 1 && below.length === 1;
  if (isAlone || !hasWords(line.slice(lineMarksOf(line).length))) return whole;
  const lines = whole.present.split('\n');
  return { left, right, present: lines.at(below.length === 1 ? -1 : above.length - 1) ?? '' };
}

function keepsNeighbour({ left, right, present }: Surroundings): boolean {
  const quoted = left + right;
  const was = wordsOf(quoted.toLowerCase());
  const is = wordsOf(present.toLowerCase());
  const corrected = was.filter((word, i) => isSpellingOf(word, is[i] ?? ''));
  if (is.length === was.length && 2 * corrected.length >= was.length && !quoted.includes('\n')) return true;
  // A sentence that was typed over the passage may happen to contain the word.
  const isKept = (word: string | undefined, farEnd: 0 | -1): boolean =>
    word !== undefined && is.includes(word) && (is.length <= was.length || is.at(farEnd) === was.at(farEnd));
  return isKept(wordsOf(left.toLowerCase()).at(-1), 0) || isKept(wordsOf(right.toLowerCase())[0], -1);
}

/** A correction keeps a word's first character, and at least half of it. */
function isSpellingOf(word: string, other: string): boolean {
  const { start, end } = commonEnds(word, other);
  return start > 0 && 2 * (start + end) >= Math.max(word.length, other.length);
}
