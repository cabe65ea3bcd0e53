/** The cells of a table as ranges of the text. */
import { syntaxTree } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';

export interface Cell {
  /** The range of the text, without the spaces around it. */
  readonly from: number;
  readonly to: number;
}

export interface Place {
  readonly table: SyntaxNode;
  readonly rows: readonly (readonly Cell[])[];
  readonly row: number;
  readonly column: number;
  readonly cell: Cell;
}

/** The cell at a position; null: it is not in a table. */
export function cellAt(state: EditorState, position: number): Place | null {
  const table = tableAt(state, position, -1) ?? tableAt(state, position, 1);
  if (table === null) return null;
  const rows = rowsOf(state, table);
  for (const [row, cells] of rows.entries()) {
    const [first] = cells;
    if (first === undefined || state.doc.lineAt(first.from).number !== state.doc.lineAt(position).number) continue;
    const next = cells.findIndex(({ from }) => from > position);
    const column = next === -1 ? cells.length - 1 : Math.max(0, next - 1);
    const cell = cells[column];
    if (cell !== undefined) return { table, rows, row, column, cell };
  }
  return null;
}

export function tableAt(state: EditorState, position: number, side: -1 | 1): SyntaxNode | null {
  let node: SyntaxNode | null = syntaxTree(state).resolveInner(position, side);
  while (node !== null && node.name !== 'Table') node = node.parent;
  return node;
}

/** The cells of each row. The row of dashes is left out. */
function rowsOf({ doc }: EditorState, table: SyntaxNode): Cell[][] {
  const rows: Cell[][] = [];
  for (let part = table.firstChild; part !== null; part = part.nextSibling) {
    if (part.name === 'TableDelimiter') continue;
    const line = doc.lineAt(part.from);
    rows.push(cellsOf(line.text).map(({ from, to }) => ({ from: line.from + from, to: line.from + to })));
  }
  return rows;
}

/** The positions refer to the line. */
export function cellsOf(line: string): Cell[] {
  const cells: Cell[] = [];
  let start = /^\s*\|?/.exec(line)?.[0].length ?? 0;
  for (let at = start; at <= line.length; at += 1) {
    if (line[at] === '\\') at += 1;
    else if (line[at] === '|' || (at === line.length && line.slice(start).trim() !== '')) {
      const text = line.slice(start, at);
      const spaces = text.trim() === '' ? Math.min(1, text.length) : text.length - text.trimStart().length;
      cells.push({ from: start + spaces, to: start + spaces + text.trim().length });
      start = at + 1;
    }
  }
  return cells;
}
