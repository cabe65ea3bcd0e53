import { withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import { endsSentence, hasWords, tokensOf, wordsOf } from '../../text/tokens.ts';
import { splitMarker } from './line-syntax.ts';

/** A line's words as a multiset, ignoring case, comments and the line's marker. */
export class WordBag {
  readonly #counts = new Map<string, number>();
  readonly words: readonly string[];
  readonly size: number;

  private constructor(words: readonly string[]) {
    for (const word of words) this.#counts.set(word, (this.#counts.get(word) ?? 0) + 1);
    this.words = words;
    this.size = words.length;
  }

  static of(line: string): WordBag {
    return new WordBag(wordsOf(bodyOf(line)));
  }

  static ofLines(lines: readonly string[]): WordBag {
    return new WordBag(lines.flatMap((line) => wordsOf(bodyOf(line))));
  }

  /** Returns the number of words that both bags have. */
  shared(other: WordBag): number {
    if (other.size < this.size) return other.shared(this);
    let shared = 0;
    for (const [word, count] of this.#counts) shared += Math.min(count, other.#counts.get(word) ?? 0);
    return shared;
  }

  /** Returns the words that both bags have. */
  within(other: WordBag): WordBag {
    return this.without(this.without(other));
  }

  without(other: WordBag): WordBag {
    const left = (word: string, count: number): number => Math.max(0, count - (other.#counts.get(word) ?? 0));
    return new WordBag([...this.#counts].flatMap(([word, count]) => Array<string>(left(word, count)).fill(word)));
  }
}

/** Returns the words of each sentence or cell in a line, normalised as in `WordBag` but kept in order. */
export function sentencesOf(line: string): string[] {
  const tokens = tokensOf(bodyOf(line)).filter((token) => hasWords(token) || endsSentence(token));
  const sentences = tokens.map((token) => (endsSentence(token) ? '\n' : `${token} `)).join('');
  return sentences.split('\n').filter((sentence) => sentence !== '');
}

function bodyOf(line: string): string {
  return splitMarker(withoutCriticMarks(line)).body.toLowerCase();
}
