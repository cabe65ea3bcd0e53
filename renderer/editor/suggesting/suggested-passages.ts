/** Adjusts a suggestion's passage so that accepting it can't break formatting or a table. */
import type { EditorState } from '@codemirror/state';
import { withoutCriticMarks } from '../../../src/notes/text/critic-marks.ts';
import { linesBetween } from '../../../src/markdown/typing/line-marks.ts';
import { contains, intersectRanges } from '../../../src/markdown/typing/nodes.ts';
import { pairsAt, innerRangeOf, type Pair } from '../../../src/markdown/typing/pairs.ts';
import { passageIn } from '../../../src/markdown/typing/passages.ts';
import { cellsOf } from '../../../src/markdown/typing/table-cells.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';

export const wordsAt = (state: EditorState, { from, to }: TextRange): string =>
  withoutCriticMarks(state.sliceDoc(from, to));

/**
 * Like `passageIn`, but includes both marks of a pair or neither. In `**a b** c`, `a` stays as it is, while `b c`
 * widens to the whole text.
 */
export function suggestedPassageIn(state: EditorState, range: TextRange): TextRange | null {
  const whole = passageIn(state, range);
  const passage = whole && pairsAt(state, whole).reduce(fitToPair, whole);
  return passage === null || wordsAt(state, passage).trim() === '' ? null : passage;
}

/** Returns the spaces in each empty table cell that a range touches. They serve as the passage of a suggestion for that cell. */
export function emptyCellsAt(state: EditorState, range: TextRange): TextRange[] {
  return linesBetween(state, range.from, range.to)
    .flatMap((line) => cellsOf(state, line))
    .flatMap(({ from, to, between }) => (from === to ? between : []))
    .filter(({ from, to }) => from < to && from <= range.to && range.from <= to);
}

function fitToPair(passage: TextRange, pair: Pair): TextRange {
  if (pair.to <= passage.from || passage.to <= pair.from) return passage;
  const hasWords = pair.kind === 'style' || (pair.kind === 'wrapper' && !pair.close.includes('](attachments/'));
  const [inner] = hasWords && contains(pair, passage) ? intersectRanges(passage, [innerRangeOf(pair)]) : [];
  return inner ?? { from: Math.min(passage.from, pair.from), to: Math.max(passage.to, pair.to) };
}
