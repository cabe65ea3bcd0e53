/** Keys and typing in the cells of a table. */
import { EditorState, Prec } from '@codemirror/state';
import type { Extension, TransactionSpec } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import type { Command } from '@codemirror/view';
import { cellAt, type Cell, type Place } from './table-cells.ts';
import { addRow } from './table-commands.ts';
import { backToTable, moveTo, tableEdges, writeAbove, writeBelow } from './table-edges.ts';

const inCell =
  (run: (view: EditorView, place: Place, cursor: number) => boolean): Command =>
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
    if (direction === 1) return to === doc.length ? writeBelow(view, table) : moveTo(view, to + 1);
    const { from } = doc.lineAt(table.from);
    return from === 0 ? writeAbove(view) : moveTo(view, from - 1);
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

/** Enter goes down. In the last column, it begins the next row, and in an empty last row, it leaves the table. */
const nextRow = inCell((view, place) => {
  const { table, rows, row, column } = place;
  const columns = rows[0]?.length ?? 1;
  if (row > 0 && row === rows.length - 1 && rows[row]?.every(({ from, to }) => from === to)) {
    // The only row below the head stays.
    return writeBelow(view, table, row === 1 ? undefined : view.state.doc.lineAt(table.to).from - 1);
  }
  const target = column < columns - 1 ? column : 0;
  const next = rows[row + 1]?.[target];
  return next === undefined ? addRow(view, place, target) : moveTo(view, next.to);
});

/** The borders of a cell cannot be deleted from within it. A selection can delete whole rows. */
const keepBorders = EditorState.transactionFilter.of((transaction) => {
  if (!transaction.isUserEvent('delete.backward') && !transaction.isUserEvent('delete.forward')) return transaction;
  const { startState, changes } = transaction;
  const { head, empty } = startState.selection.main;
  const cell = empty ? cellAt(startState, head)?.cell : undefined;
  if (cell === undefined) return transaction;
  // The cursor is behind the text of the cell after a typed space.
  const [start, end] = [Math.min(cell.from, head), Math.max(cell.to, head)];
  let allowed: TransactionSpec = transaction;
  changes.iterChangedRanges((from, to) => {
    if (from < start || to > end)
      allowed = { changes: { from: Math.max(from, start), to: Math.min(to, end) }, userEvent: 'delete' };
  });
  return allowed;
});

/** A typed bar would begin a new cell, and a line break would end the table. */
const typeText = EditorView.inputHandler.of((view, from, to, text) => {
  if (!/[|\n]/.test(text) || cellAt(view.state, from) === null) return false;
  const insert = textForCell(text);
  view.dispatch({
    changes: { from, to, insert },
    selection: { anchor: from + insert.length },
    userEvent: 'input.type',
  });
  return true;
});

const pasteText = EditorView.clipboardInputFilter.of((text, state) => {
  const { main } = state.selection;
  const place = cellAt(state, main.from);
  const isInOneCell = place !== null && main.to <= place.cell.to && main.from >= place.cell.from;
  return isInOneCell ? textForCell(text) : text;
});

const textForCell = (text: string): string =>
  text
    .trim()
    .replace(/\s*\n\s*/g, ' ')
    .replace(/(?<!\\)\|/g, '\\|');

export const tableEditing: Extension = [
  Prec.high(
    keymap.of([
      { key: 'ArrowDown', run: vertical(1) },
      { key: 'ArrowUp', run: vertical(-1) },
      { key: 'Home', run: inCell((view, { cell }) => moveTo(view, cell.from)) },
      { key: 'End', run: inCell((view, { cell }) => moveTo(view, cell.to)) },
      { key: 'Backspace', run: backToTable, shift: backToTable },
      { key: 'Mod-Backspace', mac: 'Alt-Backspace', run: backToTable },
      { key: 'Tab', run: nextCell, shift: previousCell },
      { key: 'Enter', run: nextRow, shift: nextRow },
      { key: 'Mod-Enter', run: inCell((view, { table }) => writeBelow(view, table)) },
    ]),
  ),
  tableEdges,
  keepBorders,
  typeText,
  pasteText,
];
