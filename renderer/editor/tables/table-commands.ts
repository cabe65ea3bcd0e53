/** Adds and removes rows and columns. The other cells stay untouched, so that the edits and cursors of others stay in them. */
import type { ChangeSpec, EditorState } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { continuationOf, lineMarksAt, linesBetween } from '../../../src/markdown/typing/line-marks.ts';
import { cellAt, cellsOf, tableOf, type CellLocation } from '../../../src/markdown/typing/table-cells.ts';
import { insertBlock } from '../commands/formatting.ts';
import { hasLostCell } from './lost-cell.ts';

export const insertTable = insertBlock('|  |  |\n| --- | --- |\n|  |  |', 2);

/** Adds a row below the cell, and moves the cursor to `column` in that row. */
export function addRow(view: EditorView, place: CellLocation, column = 0): boolean {
  const { state } = view;
  const { number } = state.doc.lineAt(place.cell.from);
  const { to } = state.doc.line(place.row === 0 ? number + 1 : number); // skip the header's delimiter row
  const start = `\n${continuationOf(lineMarksAt(state, place.table.from))}|`;
  const insert = start + '  |'.repeat(place.rows[0]?.length ?? 1);
  return change(view, { from: to, insert }, to + start.length + 1 + 3 * column);
}

function addRowAbove(view: EditorView, place: CellLocation): boolean {
  const row = place.row - 1;
  return addRow(view, { ...place, row, cell: place.rows[row]?.[0] ?? place.cell });
}

function removeRow(view: EditorView, { rows, row, column, cell }: CellLocation): boolean {
  const { from, to } = view.state.doc.lineAt(cell.from);
  const changes = view.state.changes({ from: from - 1, to });
  const next = rows[row + 1] ?? rows[row - 1];
  return change(view, changes, changes.mapPos((next?.[column] ?? next?.[0] ?? cell).to));
}

/** Adds a column after the first `count` columns, and moves the cursor to its header. */
function insertColumn(view: EditorView, { table }: CellLocation, count: number): boolean {
  const { state } = view;
  const changes = linesBetween(state, table.from, table.to).flatMap((line, index) => {
    const cells = cellsOf(state, line);
    const text = ` ${index === 1 ? '---' : ''} |`;
    // Insert after a pipe, so that cursors in the previous cell aren't affected.
    const at = count === 0 ? (cells[0]?.between.from ?? 0) - 1 : cells[count - 1]?.between.to;
    if (at === undefined || cells.length === 0) return [];
    if (at >= line.from && state.sliceDoc(at, at + 1) === '|') return { from: at + 1, insert: text };
    return count === 0 ? { from: at + 1, insert: `|${text} ` } : { from: at, insert: ` |${text}` };
  });
  const [head] = changes;
  return head !== undefined && change(view, changes, head.from + head.insert.indexOf('  ') + 1);
}

function removeColumn(view: EditorView, { table, column, cell, rows, row }: CellLocation): boolean {
  const { state } = view;
  const changes = state.changes(
    linesBetween(state, table.from, table.to).map((line) => {
      const cells = cellsOf(state, line);
      const between = cells[column]?.between;
      if (between === undefined) return [];
      // A row needs at least one pipe and one cell.
      if (cells.length === 1) return { ...between, insert: '  ' };
      const hasBars = between.to < line.to && state.sliceDoc(between.from - 1, between.from) === '|';
      return { from: between.from, to: Math.min(line.to, between.to + 1), insert: hasBars || column > 0 ? '' : '|' };
    }),
  );
  const next = rows[row]?.[column + 1] ?? rows[row]?.[column - 1] ?? cell;
  return change(view, changes, changes.mapPos(next.to, -1));
}

function removeTable(view: EditorView, { table: { from, to } }: CellLocation): boolean {
  return change(view, { from, to: view.state.doc.lineAt(to).to }, from);
}

const commands = {
  addRowAbove,
  addRow: (view, place) => addRow(view, place),
  addColumnBefore: (view, place) => insertColumn(view, place, place.column),
  addColumn: (view, place) => insertColumn(view, place, place.column + 1),
  removeRow,
  removeColumn,
  removeTable,
} satisfies Record<string, (view: EditorView, place: CellLocation) => boolean>;

export type TableCommand = keyof typeof commands;

/** Returns the commands available at the cursor. A table's header and last remaining column can't be removed. */
export function tableCommandsAt(state: EditorState): TableCommand[] {
  const line = state.doc.lineAt(state.selection.main.head);
  const table = tableOf(state, line);
  if (table === null || state.readOnly) return [];
  const head = state.doc.lineAt(table.from);
  const impossible = [
    ...(line.number === head.number ? ['addRowAbove', 'removeRow'] : []),
    ...(cellsOf(state, head).length === 1 ? ['removeColumn'] : []),
    ...(state.field(hasLostCell, false) === true ? ['removeRow', 'removeColumn'] : []),
  ];
  return (Object.keys(commands) as TableCommand[]).filter((name) => !impossible.includes(name));
}

/** Looks for the cell again, because other people may have changed the table since a menu opened. */
export function runTableCommand(view: EditorView, name: TableCommand): boolean {
  const place = cellAt(view.state, view.state.selection.main.head);
  return place !== null && tableCommandsAt(view.state).includes(name) && commands[name](view, place);
}

function change(view: EditorView, changes: ChangeSpec, anchor: number): boolean {
  if (view.state.readOnly) return false;
  view.dispatch({ changes, selection: { anchor }, scrollIntoView: true, userEvent: 'input.table' });
  return true;
}
