import { EditorSelection } from '@codemirror/state';
import type { EditorState, SelectionRange } from '@codemirror/state';
import { cellsOf, tableAt } from './table-cells.ts';

/** The marks of quotes, list items and headings at the start of a line. */
const blockMarks = /^\s*(?:>\s*|[-+*]\s+(?:\[[ xX]\]\s+)?|\d+[.)]\s+(?:\[[ xX]\]\s+)?)*(?:#{1,6}\s+)?/;
const rowOfDashes = /^[\s|:]*-[\s|:-]*$/;

/**
 * Splits a selection into the texts of its lines and cells. Marks around a bullet, a box or a bar would destroy the list or the
 * table, and a selection includes such hidden text easily.
 */
export function inlineTexts(state: EditorState, { from, to }: SelectionRange): SelectionRange[] {
  const texts: SelectionRange[] = [];
  for (let { number } = state.doc.lineAt(from); number <= state.doc.lineAt(to).number; number += 1) {
    const line = state.doc.line(number);
    if (rowOfDashes.test(line.text)) continue;
    const whole = { from: blockMarks.exec(line.text)?.[0].length ?? 0, to: line.length };
    for (const part of tableAt(state, line.to, -1) === null ? [whole] : cellsOf(line.text)) {
      const [start, end] = [Math.max(from, line.from + part.from), Math.min(to, line.from + part.to)];
      if (start < end && state.sliceDoc(start, end).trim() !== '') texts.push(EditorSelection.range(start, end));
    }
  }
  return texts;
}
