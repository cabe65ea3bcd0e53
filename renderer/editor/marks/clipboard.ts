/** See `keep-marks.ts` for the terminology and the notation of the examples. */
import type { EditorState, Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { frameAt } from '../../../src/markdown/typing/frames.ts';
import { lineMarksAt } from '../../../src/markdown/typing/line-marks.ts';
import { clamp, contains, subtractRanges } from '../../../src/markdown/typing/nodes.ts';
import { marksOf, pairsAround, innerRangeOf, type Pair } from '../../../src/markdown/typing/pairs.ts';
import { Rewrite } from '../../../src/markdown/typing/rewrite.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { copiedCells } from './copied-cells.ts';

/**
 * Returns the selection as standalone Markdown. A partly selected pair gets its missing mark, and a multi-line selection starts
 * with its first line's marks. Text within a single pair, such as a word of code, is copied without marks.
 *
 *     '‸a **b‸c** ' Copy End Paste → 'a **bc** a **b**‸'
 *     '`a‸b‸` ' Copy End Paste → '`ab` b‸'
 */
export function copiedText(state: EditorState): string {
  const { main } = state.selection;
  return copiedCells(state, main, (range) => copiedRange(state, range)) ?? copiedRange(state, main);
}

function copiedRange(state: EditorState, range: TextRange): string {
  const first = lineMarksAt(state, range.from);
  const last = lineMarksAt(state, range.to);
  const copiesLineMarks = first.line.from < last.line.from && frameAt(state, range.from) === null;
  let from = copiesLineMarks && range.from <= first.textFrom ? first.line.from : range.from;
  // A selection that ends before the text of a line leaves out the marks of that line.
  let to = copiesLineMarks && range.to <= last.textFrom && range.to < last.line.to ? last.line.from : range.to;
  const cutAt = (at: number): Pair[] =>
    pairsAround(state, at).filter((pair) => pair.kind !== 'symbol' && !contains(pair, state.selection.main));
  const opened = cutAt(from);
  const closed = cutAt(to);
  if (opened.length + closed.length === 0) return state.sliceDoc(from, to);
  for (const pair of opened) from = clamp(from, innerRangeOf(pair));
  for (const pair of closed) to = clamp(to, innerRangeOf(pair));
  const rewrite = new Rewrite(state, [...opened, ...closed]);
  const marks = (pairs: Pair[], side: 0 | 1): TextRange[] => pairs.map((pair) => marksOf(pair)[side]);
  rewrite.change([
    subtractRanges({ from: 0, to: from }, marks(opened, 0)),
    subtractRanges({ from: to, to: state.doc.length }, marks(closed, 1)),
  ]);
  rewrite.tidy();
  return rewrite.doc.toString();
}

export const balancedClipboardMarks: Extension = EditorView.clipboardOutputFilter.of((text, state) => {
  const { from, to, empty } = state.selection.main;
  return empty || text !== state.sliceDoc(from, to) ? text : copiedText(state);
});
