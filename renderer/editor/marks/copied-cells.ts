/** See `keep-marks.ts` for the notation of the examples. */
import type { EditorState } from '@codemirror/state';
import { contains } from '../../../src/markdown/typing/nodes.ts';
import { cellAt, cellsOf, type Cell, type CellLocation } from '../../../src/markdown/typing/table-cells.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';

/** Returns part of the note as standalone Markdown. */
type Copy = (range: TextRange) => string;

/**
 * Copies a selection that starts or ends in a table, turning its cells into a complete table. The first selected row becomes
 * the header, and text outside the selection is left out. Returns null if the selection needs none of this.
 *
 *     '|a|b|⏎|-|-:|⏎|‸c|d‸|' Copy Mod-a Paste → '| c | d |⏎| - | -: |‸'
 *     '|a|‸b|⏎|-|-|⏎|c‸|d|' Copy Mod-a Paste → '|  | b |⏎| - | - |⏎| c |  |‸'
 *     '|a|b|c|⏎|-|-|-|⏎|d|e‸f|**g‸h**|' Copy Mod-a Paste → '| f | **g** |⏎| - | - |‸'
 *     '‸a⏎⏎|b‸|c|⏎|-|-|' Copy Mod-a Paste → 'a⏎⏎| b |⏎| - |‸'
 *     '|a|⏎|-|⏎|‸b|⏎⏎c‸' Copy Mod-a Paste → '| b |⏎| - |⏎⏎c‸'
 *     '|‸a|‸b|⏎|-|-|' Copy Mod-a Paste → 'a‸'
 *     '|‸a‸|b|⏎|-|-|' Copy Mod-a Paste → 'a‸'
 */
export function copiedCells(state: EditorState, range: TextRange, copy: Copy): string | null {
  const cutAt = (position: number): CellLocation | null => {
    const place = cellAt(state, position);
    return place === null || contains(range, place.table) ? null : place;
  };
  const { doc } = state;
  // A selection that ends at the start of a line has nothing in that line.
  const end = range.to > range.from && range.to === doc.lineAt(range.to).from ? range.to - 1 : range.to;
  const first = cutAt(range.from);
  const last = cutAt(end);
  if (first === null && last === null) return null;
  if (first !== null && first.table.from === last?.table.from)
    return first.cell.from === last.cell.from ? null : tableOfCells(state, first, range, copy);
  const between = { from: first?.table.to ?? range.from, to: last ? doc.lineAt(last.table.from).from : range.to };
  const tableAt = (place: CellLocation | null): string => (place ? tableOfCells(state, place, range, copy) : '');
  return tableAt(first) + (between.from < between.to ? copy(between) : '') + tableAt(last);
}

function tableOfCells(state: EditorState, { table, rows }: CellLocation, range: TextRange, copy: Copy): string {
  const isSelected = (cell: Cell): boolean => contains(range, cell) || (cell.from < range.to && range.from < cell.to);
  const selectedRows = rows.filter((cells) => cells.some(isSelected));
  const widest = selectedRows.reduce((most, { length }) => Math.max(most, length), 0);
  const columns = Array.from({ length: widest }, (_, column) => column).filter((column) =>
    selectedRows.some((cells) => cells[column] !== undefined && isSelected(cells[column])),
  );
  const selectedText = (cell: Cell): string => {
    const from = Math.max(cell.from, range.from);
    const to = Math.min(cell.to, range.to);
    return from < to ? copy({ from, to }) : '';
  };
  const [only, ...others] = selectedRows.flat().filter(isSelected);
  if (only !== undefined && others.length === 0 && contains(table, range)) return selectedText(only);
  const written = (cells: readonly Cell[], textOf: (cell: Cell) => string, missing = ''): string =>
    `| ${columns.map((column) => (cells[column] === undefined ? missing : textOf(cells[column]))).join(' | ')} |`;
  const [header, ...body] = selectedRows.map((cells) => written(cells, selectedText));
  const dashes = cellsOf(state, state.doc.line(state.doc.lineAt(table.from).number + 1));
  const alignments = written(dashes, ({ from, to }) => state.sliceDoc(from, to), '-');
  return header === undefined ? '' : [header, alignments, ...body].join('\n');
}
