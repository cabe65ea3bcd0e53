/** Adds and removes rows and columns. The other cells stay untouched, so that the edits of others merge. */
import type { ChangeSpec, Line, Text } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { insertBlock } from './formatting.ts';
import { cellsOf, type Place } from './table-cells.ts';

export const insertTable = insertBlock('|  |  |\n| --- | --- |\n|  |  |', 2);

/** Adds a row below the cell, and moves the cursor to `column` in that row. */
export function addRow(view: EditorView, place: Place, column = 0): boolean {
  const { doc } = view.state;
  const { number } = doc.lineAt(place.cell.from);
  const { to } = doc.line(place.row === 0 ? number + 1 : number); // the row of dashes follows the head
  return change(view, { from: to, insert: `\n|${'  |'.repeat(place.rows[0]?.length ?? 1)}` }, to + 3 + 3 * column);
}

/** Not for the head, which a table needs. */
export function removeRow(view: EditorView, { rows, row, cell }: Place): boolean {
  const { from, to } = view.state.doc.lineAt(cell.from);
  return change(view, { from: from - 1, to }, rows[row - 1]?.[0]?.to ?? 0);
}

/** Adds a column behind the cell, and moves the cursor to its head. */
export function addColumn(view: EditorView, place: Place): boolean {
  const changes = linesOf(view.state.doc, place).map(({ from, text }, index) => {
    const cell = cellsOf(text)[place.column];
    if (cell === undefined) return [];
    // Without a bar behind it, an empty last cell does not count.
    const end = text.includes('|', cell.to) ? '' : ' |';
    return { from: from + cell.to, insert: ` | ${index === 1 ? '---' : ''}${end}` };
  });
  return change(view, changes, (place.rows[0]?.[place.column] ?? place.cell).to + ' | '.length);
}

/** Not for the only column. */
export function removeColumn(view: EditorView, place: Place): boolean {
  const { column } = place;
  const changes = linesOf(view.state.doc, place).map(({ from, text }) => {
    const cells = cellsOf(text);
    const [before, cell, after] = [cells[column - 1], cells[column], cells[column + 1]];
    if (cell === undefined) return [];
    if (before !== undefined) return { from: from + before.to, to: from + cell.to };
    return { from: from + cell.from, to: from + (after?.from ?? cell.to) };
  });
  return change(view, changes, view.state.changes(changes).mapPos(place.cell.from, -1));
}

function linesOf(doc: Text, { table, rows }: Place): Line[] {
  const { number } = doc.lineAt(table.from);
  return Array.from({ length: rows.length + 1 }, (_, index) => doc.line(number + index));
}

function change(view: EditorView, changes: ChangeSpec, anchor: number): boolean {
  if (view.state.readOnly) return false;
  view.dispatch({ changes, selection: { anchor }, scrollIntoView: true, userEvent: 'input' });
  return true;
}
