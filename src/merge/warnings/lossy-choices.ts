/**
 * A warning covers whole lines or sentences, and a side may have some of that text elsewhere, for example after a join.
 * Choosing that side would then delete text that nobody deleted:
 *
 *     side 0       side 1       flagged      choosing side 1
 *     Eat. Pay.    Pay.         Pay.         Pay.
 *                  Eat.         Eat. Pay.
 */
import type { Text } from '@codemirror/state';
import type { MergeWarning } from '../../notes/text/merge-warnings.ts';
import type { PerSide } from '../words/sides.ts';
import { sentencesOf } from '../words/word-bag.ts';
import { differing } from './repetitions.ts';

/** Fewer words often recur by chance, so they only count if they are a whole clause on one side. */
const phraseLength = 3;
const comma = /, |[，、]/g;

/** Offers no choice in a warning if either side's version would remove a phrase from `merged` that both sides have. */
export function withoutLossyChoices<Each extends MergeWarning>(
  warnings: readonly Each[],
  merged: Text,
  written: PerSide<Text>,
): readonly Each[] {
  if (warnings.length === 0) return warnings;
  // Lines that no side changed and no warning covers cannot lose a phrase, and would only hide a loss.
  const changed = differing([...written, merged].map((whole) => whole.toJSON().map((text) => ({ text })))).flat();
  const relevant = new Set([...changed, ...warnings].flatMap(({ text }) => text.split('\n')));
  const phrasesOf = (whole: Text): Phrases => new Phrases(whole.toJSON().filter((line) => relevant.has(line)));
  const inSides = written.map(phrasesOf);
  const inMerged = phrasesOf(merged);
  const isKeptByBoth = (phrase: string): boolean =>
    inSides.every((side) => side.count(phrase) > 0) && inSides.some((side) => side.isDistinctive(phrase));
  return warnings.map((warning) => {
    const flagged = new Phrases(warning.text.split('\n'));
    const needed = flagged.all.filter((each) => isKeptByBoth(each) && flagged.count(each) >= inMerged.count(each));
    const versions = warning.sides.map(({ text }) => new Phrases(text?.split('\n') ?? []));
    const isLossy = versions.some((version) => needed.some((phrase) => version.count(phrase) === 0));
    return isLossy ? { ...warning, isCut: true } : warning;
  });
}

/**
 * Counts every run of up to `phraseLength` words within a clause. Each whole clause is also counted separately, so that
 * `Ask if Eva cooks` is no substitute for `Eva cooks.`
 */
class Phrases {
  readonly #counts = new Map<string, number>();
  readonly #distinctive = new Set<string>();

  constructor(lines: readonly string[]) {
    for (const clause of lines.flatMap((line) => sentencesOf(line.replace(comma, '; ')))) {
      this.#add(`|${clause}|`, true);
      const words = clause.trimEnd().split(' ');
      for (let from = 0; from < words.length; from += 1)
        for (let length = 1; length <= phraseLength && from + length <= words.length; length += 1)
          this.#add(words.slice(from, from + length).join(' '), length === phraseLength || length === words.length);
    }
  }

  get all(): string[] {
    return [...this.#counts.keys()];
  }

  count(phrase: string): number {
    return this.#counts.get(phrase) ?? 0;
  }

  isDistinctive(phrase: string): boolean {
    return this.#distinctive.has(phrase);
  }

  #add(phrase: string, isDistinctive: boolean): void {
    this.#counts.set(phrase, this.count(phrase) + 1);
    if (isDistinctive) this.#distinctive.add(phrase);
  }
}
