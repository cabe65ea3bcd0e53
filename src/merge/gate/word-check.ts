/**
 * Finds lost and invented words. Only touched lines are counted, so the same word elsewhere cannot mask a loss.
 *
 *     base    side 0    side 1    due
 *     1       1         1         1      both sides have the word
 *     1       0         1         0      one deleted it
 *     0       1         0         1      one added it
 *     0       1         1         1      both added it: identical lines and changes are deduplicated
 *     2       1         1         0      each deleted a different copy, but see `two-copies.ts`
 */
import type { StampedLine } from '../../notes/stamps/lines.ts';
import { mapSides, type PerSide } from '../words/sides.ts';
import { equalLines } from './equal-changes.ts';
import { knownWords, applyExceptions } from './exceptions.ts';
import type { PlainMerge } from './plain-merge.ts';
import type { TouchedLines, TouchedScopes } from './touched-lines.ts';
import { lostCopies } from './two-copies.ts';
import { countedWords, WordCounts } from './word-counts.ts';

/** Counts lost words in the lines that the merge rewrote or dropped. This is the stricter check. */
export function countWordsLostByRules({ byMerge, byAnyone }: TouchedScopes, plain: PlainMerge): WordCounts {
  const missing = missingWords(byMerge, plain);
  return applyExceptions(missing.without(equalLines(missing, byAnyone.result, plain)), byMerge, plain);
}

/**
 * Counts lost words in all touched lines. Even the plain merge can lose words, if earlier merges each dropped a
 * different copy.
 */
export function countAllLostWords({ byAnyone }: TouchedScopes, plain: PlainMerge): WordCounts {
  const { words } = byAnyone;
  const [first, second] = words.ofSides;
  const copies = lostCopies(first.within(second).without(words.kept), byAnyone, plain);
  return applyExceptions(missingWords(byAnyone, plain).raiseTo(copies), byAnyone, plain);
}

function missingWords({ places, words: { base, ofSides, kept } }: TouchedLines, plain: PlainMerge): WordCounts {
  const added = mapSides((side) => ofSides[side].without(base));
  // Fast path: most merges lose no words, so the exceptions need not be computed.
  if (dueWords(base, ofSides, added).without(kept).size === 0) return new WordCounts();
  const news = mapSides((side) => added[side].without(knownWords(places, side, plain)));
  return dueWords(base, ofSides, news).without(kept);
}

/**
 * Returns the lines containing a word that neither side has. Checks the whole note, because a conflict's second version
 * can repeat untouched lines.
 */
export function inventedLines({ byMerge }: TouchedScopes, plain: PlainMerge): readonly StampedLine[] {
  const { kept, ofSides } = byMerge.words;
  const suspects = [...kept.keys()].filter((word) => !ofSides[0].has(word) && !ofSides[1].has(word));
  if (suspects.length === 0) return [];
  const written = WordCounts.in(plain.lines.flat().map(({ text }) => text));
  return byMerge.result.filter(({ text }) => countedWords(text).some((word) => !written.has(word)));
}

/** Returns how many times each word must appear in the result. */
function dueWords(base: WordCounts, ofSides: PerSide<WordCounts>, added: PerSide<WordCounts>): WordCounts {
  const due = new WordCounts();
  for (const word of new Set([...ofSides[0].keys(), ...ofSides[1].keys()])) {
    const counts = mapSides((side) => ofSides[side].of(word));
    const deleted = mapSides((side) => Math.max(0, base.of(word) - counts[side]));
    const deletedByNobody = Math.max(0, base.of(word) - deleted[0] - deleted[1]);
    const onBothSides = Math.min(...counts) - Math.min(...deleted);
    due.set(word, Math.max(onBothSides, deletedByNobody + Math.max(added[0].of(word), added[1].of(word))));
  }
  return due;
}
