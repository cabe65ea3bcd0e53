/**
 * Narrows a merge warning to the sentences that neither side wrote, so that picking a side leaves the paragraph's other
 * changes alone.
 *
 *     side 0    We go at ten. The gate may be kept shut. Bring tea.
 *     side 1    We go at nine. The gate may not be opened. Bring tea.
 *     result    We go at ten. The gate may not be kept shut. Bring tea.
 *     flagged                 The gate may not be kept shut.
 */
import { mayHaveCriticMarks } from '../../notes/text/critic-marks.ts';
import { isRow } from '../words/line-syntax.ts';
import { mapSides, type PerSide } from '../words/sides.ts';

interface SuspectSentences {
  /** The position of `text` in the result. */
  readonly start: number;
  readonly text: string;
  readonly versions: PerSide<string | null>;
}

/** Matches after the end of a sentence or at the start of a line. A list's `1. ` doesn't end a sentence. */
const sentenceStart = /(?<=[.!?] )(?<!^[ \t>]{0,40}\d{1,9}\. )(?! )|(?<=[。！？\n])/m;

export function findSuspectSentences(result: string, texts: PerSide<string | null>): SuspectSentences {
  const [first, second] = texts;
  if (first === null || second === null || isRow(result) || [result, first, second].some(mayHaveCriticMarks))
    return { start: 0, text: result, versions: texts };
  const merged = splitSentences(result);
  const written = [splitSentences(first), splitSentences(second)] as const;
  const writersAt = (i: number): number => written.filter((sentences) => sentences.at(i) === merged.at(i)).length;
  // A changed sentence can only be matched with its counterpart if the texts have the same number of sentences.
  const isInStep = written.every(({ length }) => length === merged.length);
  const neededWriters = isInStep && merged.some((_, i) => writersAt(i) === 0) ? 1 : 2;
  const most = Math.min(merged.length, written[0].length, written[1].length) - 1;
  let before = 0;
  let after = 0;
  while (before < most && writersAt(before) >= neededWriters) before += 1;
  while (before + after < most && writersAt(-1 - after) >= neededWriters) after += 1;
  const middleOf = (sentences: readonly string[]): string => {
    const middle = sentences.slice(before, sentences.length - after).join('');
    return after === 0 ? middle : middle.trimEnd();
  };
  return {
    start: merged.slice(0, before).join('').length,
    text: middleOf(merged),
    versions: mapSides((side) => middleOf(written[side])),
  };
}

/** Splits text into sentences, which concatenate back to the original. */
export function splitSentences(text: string): string[] {
  return text.split(sentenceStart);
}
