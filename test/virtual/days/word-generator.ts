import type { Random } from '../../../src/simulation/shared/random.ts';

const wordLength = 5;

const consonants = 'bdfgklmnprstvz';
const vowels = 'aeiou';

/**
 * Generates unique words. Each has one capital and the same length, so a word that is torn or run into another is
 * neither a valid word nor a prefix of one.
 */
export class WordGenerator {
  readonly #random: Random;
  readonly #used = new Set<string>();

  constructor(random: Random) {
    this.#random = random;
  }

  has(word: string): boolean {
    return this.#used.has(word);
  }

  next(): string {
    const letterAt = (at: number): string => {
      const letters = at % 2 === 0 ? consonants : vowels;
      const letter = letters.charAt(this.#random.below(letters.length));
      return at === 0 ? letter.toUpperCase() : letter;
    };
    const word = Array.from({ length: wordLength }, (_, at) => letterAt(at)).join('');
    if (this.#used.has(word)) return this.next();
    this.#used.add(word);
    return word;
  }

  /** Returns a heading, which nobody changes, and some lines of words. */
  note(): string {
    const line = (): string => Array.from({ length: 2 + this.#random.below(4) }, () => this.next()).join(' ');
    return ['#', ...Array.from({ length: 3 + this.#random.below(4) }, line)].join('\n');
  }
}
