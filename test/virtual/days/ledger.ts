import { countOf, parseConflicts, wordsIn } from '../support/versions.ts';

/** The share of all words that may be repeated without a conflict or merge warning. */
export const maxDuplicateRate = 0.001;

export interface Audit {
  readonly problems: readonly string[];
  /** The number of acknowledged words. */
  readonly words: number;
  /** Words that appear more than once outside conflicts, and stray word prefixes. */
  readonly repeated: readonly string[];
}

/** Records what people did to the words in every note, and audits the final texts against that. */
export class Ledger {
  readonly #people: number;
  readonly #acknowledged = new Set<string>();
  readonly #deleted = new Set<string>();

  constructor(people: number) {
    this.#people = people;
  }

  /** Records that the member has confirmed these words as being on disk. */
  acknowledge(words: readonly string[]): void {
    for (const word of words) this.#acknowledged.add(word);
  }

  /** Records that someone saw these words and deleted them, so they may be missing. */
  delete(words: readonly string[]): void {
    for (const word of words) this.#deleted.add(word);
  }

  audit(texts: readonly string[]): Audit {
    const read = texts.map(parseConflicts);
    const plain = wordsIn(read.flatMap((text) => text.plain));
    const all = [...plain, ...wordsIn(read.flatMap((text) => text.quoted))];
    const startsOneOf = (words: ReadonlySet<string>, part: string): boolean =>
      [...words].some((word) => word.startsWith(part));
    const lost = [...this.#acknowledged].filter((word) => !this.#deleted.has(word) && !all.includes(word));
    const torn = all.filter((part) => !startsOneOf(this.#acknowledged, part));
    const isRepeated = (word: string): boolean => countOf(word, plain) > 1 || countOf(word, all) > this.#people + 1;
    // Exclude both versions of each conflict, including the unquoted first one, because either may contain a half-typed
    // word.
    const unmarked = wordsIn(texts.flatMap(linesWithoutVersions));
    const strays = unmarked.filter((part) => !this.#acknowledged.has(part));
    return {
      problems: [
        ...lost.map((word) => `${word} is lost`),
        ...torn.map((part) => `${part} is torn`),
        ...(read.some((text) => text.hasNestedVersions) ? ['versions nest'] : []),
      ],
      words: this.#acknowledged.size,
      repeated: [...[...this.#acknowledged].filter(isRepeated), ...strays.filter((part) => !torn.includes(part))],
    };
  }
}

/**
 * Returns the words that are in neither a conflict nor a merge warning's range. Notices are transient, so they do not
 * count.
 */
export function unmarkedWords(
  words: readonly string[],
  notes: readonly { readonly text: string; readonly warnings: readonly string[] }[],
): string[] {
  const all = wordsIn(notes.map(({ text }) => text));
  const outsideOfVersions = wordsIn(notes.flatMap(({ text }) => linesWithoutVersions(text)));
  const flagged = wordsIn(notes.flatMap(({ warnings }) => warnings));
  return words.filter((word) => countOf(word, outsideOfVersions) === countOf(word, all) && !flagged.includes(word));
}

/** Returns the lines that are not part of a conflict. */
function linesWithoutVersions(text: string): string[] {
  const lines: string[] = [];
  let isInQuote = false;
  for (const line of text.split('\n')) {
    if (!line.startsWith('>')) lines.push(line);
    else if (!isInQuote) lines.splice(-Number(/\(↑(\d+)\)$/.exec(line)?.[1] ?? 1));
    isInQuote = line.startsWith('>');
  }
  return lines;
}
