/** The keys that move between the cells of a table. */
import type { Command, EditorView, KeyBinding } from '@codemirror/view';
import { cellAt, type Cell, type CellLocation } from '../../../src/markdown/typing/table-cells.ts';
import { addRow } from './table-commands.ts';
import { moveTo, insertParagraphAbove, insertParagraphBelow } from './table-edges.ts';

const inCell =
  (run: (view: EditorView, place: CellLocation, cursor: number) => boolean): Command =>
  (view) => {
    const { main } = view.state.selection;
    const place = cellAt(view.state, main.head);
    return place !== null && run(view, place, main.head);
  };

/** Up and down stay in the column. At the first and last row, they leave the table. */
const vertical = (direction: 1 | -1): Command =>
  inCell((view, { table, rows, row, column, cell }, cursor) => {
    const { doc, selection } = view.state;
    if (!selection.main.empty || isWithinCell(view, cell, direction)) return false;
    const next = rows[row + direction]?.[column];
    if (next !== undefined) return moveTo(view, Math.min(next.from + Math.max(0, cursor - cell.from), next.to));
    const { to } = doc.lineAt(table.to);
    if (direction === 1) return to === doc.length ? insertParagraphBelow(view, table) : moveTo(view, to + 1);
    const { from } = doc.lineAt(table.from);
    return from === 0 ? insertParagraphAbove(view) : moveTo(view, from - 1);
  });

/** True if a long cell is wrapped and the next visual line belongs to it. */
function isWithinCell(view: EditorView, cell: Cell, direction: 1 | -1): boolean {
  const { main } = view.state.selection;
  const { head } = view.moveVertically(main, direction === 1);
  const before = view.coordsAtPos(main.head);
  const after = view.coordsAtPos(head);
  const isInCell = head >= cell.from && head <= cell.to;
  return isInCell && before !== null && after !== null && Math.abs(before.top - after.top) > 8;
}

const nextCell = inCell((view, place) => {
  const { rows, row, column } = place;
  const next = rows[row]?.[column + 1] ?? rows[row + 1]?.[0];
  return next === undefined ? addRow(view, place) : moveTo(view, next.to);
});

const previousCell = inCell((view, { rows, row, column }) => {
  const previous = rows[row]?.[column - 1] ?? rows[row - 1]?.at(-1);
  return previous === undefined || moveTo(view, previous.to);
});

/**
 * Enter moves down a row. From the last column it goes to the start of the next row, and from an empty last row it
 * exits the table.
 */
const nextRow = inCell((view, place) => {
  const { table, rows, row, column } = place;
  const columns = rows[0]?.length ?? 1;
  if (row > 0 && row === rows.length - 1 && rows[row]?.every(({ from, to }) => from === to)) {
    // Keep the row if it is the only one below the header.
    return insertParagraphBelow(view, table, row === 1 ? undefined : view.state.doc.lineAt(table.to).from - 1);
  }
  const target = column < columns - 1 ? column : 0;
  const next = rows[row + 1]?.[target];
  return next === undefined ? addRow(view, place, target) : moveTo(view, next.to);
});

const lineBreak = inCell((view) => {
  if (!view.state.readOnly) view.dispatch(view.state.replaceSelection('<br>'), { userEvent: 'input' });
  return true;
});

export const tableKeys: readonly KeyBinding[] = [
  { key: 'ArrowDown', run: vertical(1) },
  { key: 'ArrowUp', run: vertical(-1) },
  { key: 'Tab', run: nextCell, shift: previousCell },
  { key: 'Enter', run: nextRow, shift: lineBreak },
  { key: 'Mod-Enter', run: inCell((view, { table }) => insertParagraphBelow(view, table)) },
];
