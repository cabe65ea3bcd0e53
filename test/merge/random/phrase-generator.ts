/**
 * Generates text. A *counted word* has six letters or two Chinese characters. Short filler words appear between them,
 * as in real text.
 */
import type { Random } from '../../../src/simulation/shared/random.ts';

export type Script = 'Latin' | 'Chinese';

export const countedWord = /[a-z]{6}|[\u8000-\u8fff][\u9000-\u9fa0]/g;

const scripts = {
  Latin: { space: ' ', stop: '.', comma: ', ', smallWords: 'the to and for on with we is a in'.split(' ') },
  Chinese: { space: '', stop: '。', comma: '，', smallWords: '的 了 和 在 是'.split(' ') },
};

export const smallWords = Object.values(scripts).flatMap((script) => script.smallWords);

export class PhraseGenerator {
  readonly signs: (typeof scripts)[Script];
  readonly #script: Script;
  readonly #random: Random;
  readonly #used: Set<string>;
  readonly #maxWords: number;

  /** Every word is unique until `used` reaches `maxWords`. */
  constructor(script: Script, random: Random, used: Set<string>, maxWords = Infinity) {
    this.signs = scripts[script];
    this.#script = script;
    this.#random = random;
    this.#used = used;
    this.#maxWords = maxWords;
  }

  word(): string {
    const random = this.#random;
    if (this.#used.size >= this.#maxWords) return random.pick([...this.#used]);
    const syllable = (): string => 'bdfgklmnprstvz'.charAt(random.below(14)) + 'aeiou'.charAt(random.below(5));
    const word =
      this.#script === 'Latin'
        ? syllable() + syllable() + syllable()
        : String.fromCharCode(0x8000 + random.below(0x1000), 0x9000 + random.below(0xfa0));
    const sharesCharacter = (other: string): boolean => other.startsWith(word[0]!) || other.endsWith(word[1]!);
    if (this.#script === 'Latin' ? this.#used.has(word) : [...this.#used].some(sharesCharacter)) return this.word();
    this.#used.add(word);
    return word;
  }

  phrase(least = 1, most = 3): string {
    const wordAt = (i: number): string[] =>
      i > 0 && this.#random.chance(0.4) ? [this.#random.pick(this.signs.smallWords), this.word()] : [this.word()];
    return this.#several(least, most, wordAt).flat().join(this.signs.space);
  }

  sentence(): string {
    return this.phrase(2, 5) + this.signs.stop;
  }

  row(cells: number): string {
    return `| ${this.#several(cells, cells, () => this.phrase(1, 2)).join(' | ')} |`;
  }

  block(): string {
    const paragraph = (): string => this.#several(1, 3, () => this.sentence()).join(this.signs.space);
    const tag = (): string => (this.#random.chance(0.15) ? ` #${this.word()}` : '');
    const lines = this.#random.pick([
      () => [paragraph()],
      () => [`## ${this.word()}`, paragraph()],
      () => this.#several(2, 4, () => `- ${this.phrase()}${tag()}`),
      () => this.#several(2, 3, () => `- [ ] ${this.phrase(2)}${tag()}`),
      () => [this.row(2), '| --- | --- |', ...this.#several(1, 3, () => this.row(2))],
    ]);
    return lines().join('\n');
  }

  #several<Item>(least: number, most: number, make: (index: number) => Item): Item[] {
    return Array.from({ length: least + this.#random.below(most - least + 1) }, (_, i) => make(i));
  }
}
