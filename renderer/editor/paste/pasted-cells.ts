/** Pastes cells into a table as a spreadsheet does, starting at the current cell and adding rows and columns as needed. */
import type { ChangeSpec, EditorState, TransactionSpec } from '@codemirror/state';
import { ParsedNote } from '../../../src/markdown/parsed-note.ts';
import { continuationOf, lineMarksAt, linesBetween } from '../../../src/markdown/typing/line-marks.ts';
import { cellAt, cellsOf, type CellLocation } from '../../../src/markdown/typing/table-cells.ts';
import type { InsertionTarget } from './insertion-target.ts';

type Cells = readonly (readonly string[])[];

/** Parses a Markdown table or tab-separated values. Returns null for any other text. */
export function parseCells(text: string): Cells | null {
  const lines = text.replace(/\r?\n$/, '').split(/\r?\n/);
  if (lines.every((line) => line.includes('\t')) && /\S\t/.test(text))
    return lines.map((line) => line.split('\t').map((value) => value.trim().replaceAll('|', '\\|')));
  const note = ParsedNote.of(text.trim());
  const table = note.tree.topNode.firstChild?.getChild('Table');
  if (table?.from !== 0 || table.to !== text.trim().length) return null;
  const rows = [...table.getChildren('TableHeader'), ...table.getChildren('TableRow')];
  return rows.map((row) => row.getChildren('TableCell').map((cell) => note.textOf(cell)));
}

/** Returns false if the selection is not in a table, or the clipboard has no cells. */
export function pasteCells(target: InsertionTarget, read: () => Cells | null): boolean {
  const { from, to } = target.state.selection.main;
  const place = cellAt(target.state, from);
  const cells = place !== null && to <= place.table.to ? read() : null;
  if (place !== null && cells !== null) target.dispatch(fillCells(target.state, place, cells));
  return cells !== null;
}

function fillCells(
  state: EditorState,
  { table, rows, row, column, cell }: CellLocation,
  cells: Cells,
): TransactionSpec {
  const columns = cells.reduce((most, { length }) => Math.max(most, column + length), rows[0]?.length ?? 0);
  const valueAt = (rowAt: number, columnAt: number): string | undefined => cells[rowAt - row]?.[columnAt - column];
  const written = (from: number, value: (columnAt: number) => string | undefined): string =>
    Array.from({ length: columns - from }, (_, at) => ` ${value(from + at) ?? ''} |`).join('');
  const changes: ChangeSpec[] = linesBetween(state, table.from, table.to).map((line, index) => {
    const value = (at: number): string | undefined => (index === 1 ? undefined : valueAt(Math.max(0, index - 1), at));
    const own = cellsOf(state, line);
    const replaced = own.flatMap(({ between }, at) =>
      value(at) === undefined ? [] : { ...between, insert: ` ${value(at) ?? ''} ` },
    );
    const isClosed = (own.at(-1)?.between.to ?? 0) < line.to;
    const added = written(Math.min(own.length, columns), index === 1 ? () => '---' : value);
    return added === '' ? replaced : [...replaced, { from: line.to, insert: isClosed ? added : ` |${added}` }];
  });
  const start = `\n${continuationOf(lineMarksAt(state, table.from))}|`;
  for (let at = rows.length; at < row + cells.length; at += 1)
    changes.push({
      from: state.doc.lineAt(table.to).to,
      insert: start + written(0, (columnAt) => valueAt(at, columnAt)),
    });
  const anchor = state.changes(changes).mapPos(cell.between.from, -1) + 1 + (cells[0]?.[0]?.length ?? 0);
  return { changes, selection: { anchor }, userEvent: 'input.table.paste', scrollIntoView: true };
}
