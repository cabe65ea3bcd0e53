/**
 * Tracks the words that people type and delete, and checks the final text against them. It knows nothing about stamps,
 * and shares no code with the merge.
 */
import { countedWord, smallWords } from './phrase-generator.ts';

export interface Judgement {
  readonly lost: readonly string[];
  readonly invented: readonly string[];
  /** Words that appear too often, outside conflicts and merge warnings. */
  readonly repeated: readonly string[];
  readonly conflicts: number;
}

const heading = /^> \*\*\w+ · .*?(?:↑(\d+)\))?$/;
const anyWord = new RegExp(`${countedWord.source}|[a-z]+|\\p{sc=Han}`, 'gu');
const uncounted = new Set([...smallWords, 'x']);

export class Judge {
  readonly #typed = new Map<string, number>();
  readonly #deleted = new Map<string, number>();
  /**
   * Removed tags, and the new names of renamed ones. Both operations also affect other people's lines, and a rename may
   * be overridden.
   */
  readonly #retagged = new Set<string>();

  sawDeed(before: string, after: string, isMechanical: boolean): void {
    const old = countWords(before);
    const present = countWords(after);
    for (const word of new Set([...old.keys(), ...present.keys()])) {
      const growth = (present.get(word) ?? 0) - (old.get(word) ?? 0);
      if (growth === 0) continue;
      const account = growth > 0 ? this.#typed : this.#deleted;
      account.set(word, (account.get(word) ?? 0) + Math.abs(growth));
    }
    const oldTags = tagsIn(before);
    const tags = tagsIn(after);
    for (const tag of oldTags) if (!tags.includes(tag)) this.#retagged.add(tag);
    for (const tag of tags) if (isMechanical && !oldTags.includes(tag)) this.#retagged.add(tag);
  }

  read(text: string, warnings: readonly string[]): Judgement {
    const lines = text.split('\n');
    const all = countWords(lines.filter((line) => !heading.test(line)).join('\n'));
    const marked = countWords([...linesOfVersions(lines), ...warnings].join('\n'));
    const words = [...this.#typed.keys()].filter((word) => !this.#retagged.has(word));
    const surplusOf = (word: string): number =>
      (all.get(word) ?? 0) - (this.#typed.get(word)! - (this.#deleted.get(word) ?? 0));
    return {
      lost: words.filter((word) => surplusOf(word) < 0),
      invented: [...all.keys()].filter((word) => !this.#typed.has(word)),
      // An edit wins over a deletion, so a deleted word may survive.
      repeated: words.filter((word) => surplusOf(word) > 0 && !this.#deleted.has(word) && !marked.has(word)),
      conflicts: lines.filter((line) => heading.test(line)).length,
    };
  }
}

/** Returns the written lines that all writers had, if only within another line, and of which a choice leaves no word. */
export function lostByChoice(before: string, after: string, written: readonly string[]): string[] {
  const remaining = countWords(after);
  const bodies = written
    .flatMap((text) => text.split('\n'))
    .map((line) => line.replace(/^(> )?(- (\[.\] )?|#+ )?/, ''));
  return bodies.filter((body) => {
    const words = [...countWords(body).keys()];
    if (words.length === 0 || words.some((word) => remaining.has(word))) return false;
    const untagged = new RegExp(`(?<!#)${RegExp.escape(body)}`);
    return [before, ...written].every((text) => untagged.test(text));
  });
}

function tagsIn(text: string): string[] {
  return text.match(/(?<=#)\p{L}+/gu) ?? [];
}

function linesOfVersions(lines: readonly string[]): string[] {
  return lines.flatMap((line, i) => {
    const match = heading.exec(line);
    if (match === null) return line.startsWith('>') ? [line] : [];
    return lines.slice(Math.max(0, i - Number(match[1] ?? 1)), i);
  });
}

function countWords(text: string): Map<string, number> {
  const counts = new Map<string, number>();
  for (const word of text.match(anyWord) ?? []) if (!uncounted.has(word)) counts.set(word, (counts.get(word) ?? 0) + 1);
  return counts;
}
