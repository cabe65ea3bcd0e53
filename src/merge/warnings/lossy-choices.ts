/**
 * A warning covers whole lines or sentences, and a side may have some of their words elsewhere, for example after a
 * join. Choosing that side would then delete words that nobody deleted:
 *
 *     side 0       side 1       flagged      choosing side 1
 *     Eat. Pay.    Pay.         Pay.         Pay.
 *                  Eat.         Eat. Pay.
 */
import type { Text } from '@codemirror/state';
import type { MergeWarning } from '../../notes/text/merge-warnings.ts';
import type { PerSide } from '../words/sides.ts';
import { WordBag } from '../words/word-bag.ts';

/** Offers no choice in a warning if either side's version would remove a word from `merged` that both sides have. */
export function withoutLossyChoices<Each extends MergeWarning>(
  warnings: readonly Each[],
  merged: Text,
  written: PerSide<Text>,
): readonly Each[] {
  if (warnings.length === 0) return warnings;
  const inMerged = WordBag.ofLines(merged.toJSON());
  const inWritten = written.map((text) => WordBag.ofLines(text.toJSON()));
  return warnings.map((warning) => {
    const flagged = wordsIn(warning.text);
    const needed = flagged.words.filter(
      (word) => flagged.count(word) === inMerged.count(word) && inWritten.every((side) => side.count(word) > 0),
    );
    const versions = warning.sides.map(({ text }) => wordsIn(text ?? ''));
    const isLossy = versions.some((version) => needed.some((word) => version.count(word) === 0));
    return isLossy ? { ...warning, isCut: true } : warning;
  });
}

const wordsIn = (text: string): WordBag => WordBag.ofLines(text.split('\n'));
