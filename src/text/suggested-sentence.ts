/**
 * A suggestion may quote a single word, which other sentences can contain too. A merge or rebase knows the text that it
 * was written in, and so can tell its sentence from those.
 */
import type { TextRange } from '../notes/text/text-range.ts';
import type { CommentThread } from './comment-threads.ts';
import { continuingPositions } from './continued-words.ts';
import { suggestedInsertionOf } from './suggested-insertions.ts';
import { readRewording } from './suggestions.ts';
import { endsSentence, tokensOf, wordWeightOf, wordsOf } from './tokens.ts';

/** The number of characters on each side of a passage that identify its sentence. */
const sentenceReach = 200;

export class SuggestedSentence {
  /** The words outside the passage. */
  readonly #words: readonly string[];

  /**
   * Returns null if the thread's sentence does not matter: for a comment, for new lines, and for a replacement of words
   * that identify themselves. `text` has no comment marks.
   */
  static of({ comments }: CommentThread, text: string, passage: TextRange): SuggestedSentence | null {
    const wording = readRewording(comments[0]);
    if (wording === null) return null;
    const insertion = suggestedInsertionOf(wording.before, wording.after);
    const matters = insertion === null ? isAmbiguous(wording.before, text) : continuingPositions(insertion).length > 0;
    return matters ? new SuggestedSentence(wordsAround(text, passage, sentenceReach)) : null;
  }

  private constructor(words: readonly string[]) {
    this.#words = words;
  }

  /** Whether the sentence around `passage` has all of this one's words. */
  isWhollyAround(text: string, passage: TextRange): boolean {
    return this.#keptAround(text, passage).length === this.#words.length;
  }

  /** Whether it has less than a third of them. Changing a single word is never a rewrite. */
  isRewrittenAround(text: string, passage: TextRange): boolean {
    return this.#words.length > 1 && 3 * weightOfAll(this.#keptAround(text, passage)) < weightOfAll(this.#words);
  }

  #keptAround(text: string, passage: TextRange): string[] {
    // The sentence may have grown.
    const present = new Set(wordsAround(text, passage, 2 * sentenceReach));
    return this.#words.filter((word) => present.has(word));
  }
}

/** A bare number always is, because the same value is easily typed twice. */
const isAmbiguous = (words: string, text: string): boolean =>
  !/\p{L}/u.test(words) || text.indexOf(words) !== text.lastIndexOf(words);

function wordsAround(text: string, { from, to }: TextRange, reach: number): string[] {
  // The outermost tokens may be cut off.
  const left = tokensOf(text.slice(Math.max(0, from - reach), from)).slice(Number(from > reach));
  const right = tokensOf(text.slice(to, to + reach)).slice(0, to + reach < text.length ? -1 : undefined);
  const end = endsSentence(text.charAt(to - 1)) ? 0 : [...right, '\n'].findIndex(endsSentence);
  const sentence = [...left.slice(left.findLastIndex(endsSentence) + 1), ' ', ...right.slice(0, end)];
  return wordsOf(sentence.join('').toLowerCase()).filter((word) => word !== '[x]');
}

const weightOfAll = (words: readonly string[]): number => words.reduce((sum, word) => sum + wordWeightOf(word), 0);
