import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Random } from '../../../src/simulation/shared/random.ts';

export const names = ['Ana', 'Bo', 'Chen'] as const;
export const handbookTitle = 'Team handbook';

/** Generates Markdown from pairs of words in the user guide, which compress like real prose. */
export class ProseGenerator {
  readonly #random: Random;
  readonly #vocabulary: readonly string[];

  constructor(random: Random) {
    const guide = readFileSync(join(import.meta.dirname, '../../../docs/guide.md'), 'utf8');
    this.#random = random;
    this.#vocabulary = guide.toLowerCase().match(/\b[a-z]{2,12}\b/g)!;
  }

  words(count: number): string {
    const words: string[] = [];
    while (words.length < count) {
      const at = this.#random.below(this.#vocabulary.length - 2);
      words.push(...this.#vocabulary.slice(at, at + 2));
    }
    return words.join(' ');
  }

  sentence(): string {
    return `${this.words(6 + this.#random.below(10)).replace(/./, (first) => first.toUpperCase())}.`;
  }

  tag(): string {
    return `#${this.#random.pick(['project', 'meeting', 'client', 'idea'])}/topic${this.#random.below(25)}`;
  }

  /** Returns a heading, a list, a table or a paragraph. It may use the date, and link to the title. */
  block(date: string, title: string): string {
    const random = this.#random;
    const lines = (line: () => string): string => Array.from({ length: 2 + random.below(3) }, line).join('\n');
    const kind = random.next();
    if (kind < 0.15) return `## ${this.words(3)}`;
    if (kind < 0.27)
      return lines(() => `- [${random.chance(0.85) ? 'x' : ' '}] ${this.words(6)} @${random.pick(names)} ${date}`);
    if (kind < 0.42) return lines(() => `- **${this.words(2)}:** ${this.words(8)}`);
    if (kind < 0.45)
      return `| What | Cost |\n| --- | --- |\n${lines(() => `| ${this.words(2)} | ${random.below(900)} |`)}`;
    if (kind < 0.47) return `${this.sentence()} See [[${handbookTitle}]].`;
    if (kind < 0.55) return `${this.sentence()} See [[${title}]] and [${this.words(2)}](https://example.org/).`;
    return lines(() => this.sentence()).replaceAll('\n', ' ');
  }
}
