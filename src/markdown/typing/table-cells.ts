/** The cells of a table as ranges of the text. */
import type { EditorState, Line } from '@codemirror/state';
import type { SyntaxNode } from '@lezer/common';
import type { TextRange } from '../../notes/text/text-range.ts';
import { linesBetween } from './line-marks.ts';
import { nodeAround } from './nodes.ts';

/** `from` and `to` enclose the text, without the spaces around it. */
export interface Cell extends TextRange {
  /** Everything between the pipes. */
  readonly between: TextRange;
  /** Like `between`, without the hidden space next to each pipe. */
  readonly shown: TextRange;
}

export interface CellLocation {
  readonly table: SyntaxNode;
  /** The table's rows, excluding the delimiter row. */
  readonly rows: readonly (readonly Cell[])[];
  readonly row: number;
  readonly column: number;
  readonly cell: Cell;
}

/** Returns the cell at a position, or null outside a table. */
export function cellAt(state: EditorState, position: number): CellLocation | null {
  const line = state.doc.lineAt(position);
  const table = tableOf(state, line);
  if (table === null) return null;
  const lines = linesBetween(state, table.from, table.to).filter((_, index) => index !== 1);
  const rows = lines.map((each) => cellsOf(state, each));
  const row = lines.findIndex(({ from }) => from === line.from);
  const cells = rows[row] ?? [];
  const cell = cells.find(({ between }) => position <= between.to) ?? cells.at(-1);
  return cell === undefined ? null : { table, rows, row, column: cells.indexOf(cell), cell };
}

export function tableOf(state: EditorState, { from, text }: Line): SyntaxNode | null {
  return text === '' ? null : nodeAround(state, from + text.trimEnd().length, -1, ['Table']);
}

/** Returns a row's cells. Also works for the delimiter row, which the parser does not split. */
export function cellsOf(state: EditorState, line: Line): Cell[] {
  const row = tableOf(state, line)?.childBefore(line.to);
  if (row === null || row === undefined) return [];
  const bars =
    row.name === 'TableDelimiter'
      ? [...line.text.matchAll(/\|/g)].map(({ index }) => line.from + index)
      : row.getChildren('TableDelimiter').map(({ from }) => from);
  const beforeRow = row.from - 1; // acts as a pipe
  return [beforeRow, ...bars].flatMap((bar, index) => {
    const between = { from: bar + 1, to: bars[index] ?? line.to };
    const text = state.sliceDoc(between.from, between.to);
    // The outer pipes are optional.
    return text.trim() === '' && (index === 0 || index === bars.length) ? [] : cellOf(state, between, text);
  });
}

function cellOf({ selection }: EditorState, between: TextRange, text: string): Cell {
  const spaces = text.trim() === '' ? Math.min(1, text.length) : text.length - text.trimStart().length;
  const from = between.from + spaces;
  // In `|a|`, a typed space is the last character before the pipe. It stays visible while the cursor is after it.
  const isPadded = text.length > 1 && text.endsWith(' ') && selection.main.head !== between.to;
  const shown = { from: between.from + Math.min(1, spaces), to: between.to - (isPadded ? 1 : 0) };
  return { from, to: from + text.trim().length, between, shown };
}
