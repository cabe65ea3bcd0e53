/**
 * If a side has added, removed or moved columns, the rows of the other side get the new columns before they are merged.
 *
 *     base              side 0                   side 1            result
 *     | who | owes |    | who | paid | owes |    | who | owes |    | who | paid | owes |
 *     | Bo | 30 |       | Bo | 0 | 30 |          | Bo | 35 |       | Bo | 0 | 35 |
 *                                                | Dee | 70 |      | Dee |  | 70 |
 */
import type { Stamp } from '../../notes/stamps/version-vector.ts';
import { textOn, vacate, type AlignedLines, type LinePlace } from '../places/places.ts';
import { cellTextsOf, isDelimiterRow, rowOf, rowText } from '../words/line-syntax.ts';
import { mapSides, otherSide, sides, type PerSide, type Side } from '../words/sides.ts';

/** The index of a column in the base, or the name of a new one. */
type Column = number | string;

/**
 * One table's columns in each version. In the example above, the base has [0, 1], while side 0 and the result have [0,
 * “paid”, 1].
 */
interface Layout {
  readonly base: readonly Column[];
  readonly ofSides: PerSide<readonly Column[]>;
  readonly merged: readonly Column[];
}

const maxColumns = 64;
const sampledRows = 20;

export function alignColumns({ orders, stamp }: AlignedLines): void {
  const tables = mapSides((side) => tablesOf(orders[side], side));
  for (const [head, firstRows] of tables[0]) {
    const secondRows = tables[1].get(head);
    if (secondRows === undefined) continue;
    const rowsOn = [new Set(firstRows), new Set(secondRows)] as const;
    const rows = [...new Set([...firstRows, ...secondRows])];
    const layout = changedLayout(head, rows);
    if (layout === null) continue;
    for (const row of rows) {
      const changers = sides.filter((side) => row.isChanged[side] && rowsOn[side].has(row));
      if (row.isChanged.includes(true)) alignRow(row, changers, layout, stamp);
    }
  }
}

/** Returns null if neither side changed the columns, or if the table is too wide. */
function changedLayout(head: LinePlace, rows: readonly LinePlace[]): Layout | null {
  if (head.base === null || !head.isChanged.includes(true)) return null;
  if ([head.base, textOn(head, 0), textOn(head, 1)].some((text) => cellTextsOf(text).length > maxColumns)) return null;
  const base = cellTextsOf(head.base).map((_, i) => i);
  const ofSides = mapSides((side) => columnsOf(head, rows, side));
  if (ofSides.every((columns) => isSame(columns, base))) return null;
  return { base, ofSides, merged: mergeColumns(base, ofSides[0], ofSides[1]) };
}

/**
 * Reshapes a row's base, and its text on the sides that changed it, to the merged columns. A row that doesn't fit gets
 * a warning. A row that one side deleted stays deleted if the other only changed the columns.
 */
function alignRow(row: LinePlace, changers: readonly Side[], layout: Layout, stamp: Stamp): void {
  const oldBase = row.base;
  const baseCells = cellTextsOf(oldBase ?? '');
  const removed = mapSides((side) => removedCells(baseCells, cellTextsOf(textOn(row, side))));
  if (oldBase !== null) row.base = reshape(oldBase, layout.base, layout, baseCells)?.text ?? oldBase;
  for (const side of changers) {
    const line = row.lines[side];
    if (line === null) continue;
    const reshaped = reshape(line.text, layout.ofSides[side], layout, removed[otherSide(side)]);
    if (reshaped === null || reshaped.hasLeftovers) row.finding = 'warning';
    if (reshaped === null) continue;
    row.lines[side] = { ...line, text: reshaped.text };
    // A row that both sides changed is merged later, cell by cell.
    if (row.isChanged[otherSide(side)]) continue;
    const isDeleted = row.lines[otherSide(side)] === null;
    if (isDeleted && line.text !== oldBase && hasOnlyNewColumns(row, side, layout)) vacate(row);
    else if (reshaped.text !== line.text) row.result = [{ ...line, text: reshaped.text, stamp }];
  }
}

/** An empty cell in a new column isn't enough of a change to keep a deleted row. */
function hasOnlyNewColumns(row: LinePlace, side: Side, { base, ofSides }: Layout): boolean {
  if (isSame(ofSides[side], base) || row.baseUncertainty.isOutdated) return false;
  return isSame(cellTextsOf(textOn(row, side)), cellTextsOf(row.base ?? ''));
}

/** Returns the rows of each table on one side, keyed by header row. */
function tablesOf(order: readonly LinePlace[], side: Side): Map<LinePlace, LinePlace[]> {
  const tables = new Map<LinePlace, LinePlace[]>();
  let rows: LinePlace[] | null = null;
  for (const [i, place] of order.entries()) {
    if (place.lines[side]?.text.includes('|') !== true) rows = null;
    else if (rows !== null) rows.push(place);
    else if (isDelimiterRow(order[i + 1]?.lines[side]?.text ?? '')) tables.set(place, (rows = [place]));
  }
  return tables;
}

/** Identifies each column by its name, then by its cells, and finally by its position if the column count is unchanged. */
function columnsOf(head: LinePlace, rows: readonly LinePlace[], side: Side): Column[] {
  const old = cellTextsOf(head.base ?? '');
  const names = cellTextsOf(head.lines[side]?.text ?? '');
  const samples = rows
    .filter((row) => row !== head && row.base !== null && row.lines[side] !== null && !isDelimiterRow(row.base))
    .slice(0, sampledRows)
    .map(({ base, lines }) => [cellTextsOf(base ?? ''), cellTextsOf(lines[side]?.text ?? '')] as const);
  const hasSameCells = (i: number, j: number): boolean =>
    2 * samples.filter(([before, after]) => before[i] !== '' && before[i] === after[j]).length > samples.length;
  const hasSameName = (i: number, j: number): boolean => old[i] === names[j];
  const columns: (number | null)[] = names.map(() => null);
  const hasSamePosition = (i: number, j: number): boolean => old.length === names.length && i === j;
  const rules = [
    (i: number, j: number) => hasSameName(i, j) && hasSameCells(i, j),
    hasSameName,
    hasSameCells,
    hasSamePosition,
  ];
  for (const isSameColumn of rules)
    for (const j of names.keys())
      columns[j] ??= [...old.keys()].find((i) => !columns.includes(i) && isSameColumn(i, j)) ?? null;
  // Two unnamed new columns are distinct. Their placeholder names start with a pipe, which no real name can.
  const nameOf = (j: number): string =>
    names[j] === '' || names.indexOf(names[j] ?? '') < j ? `|${side} ${j}` : (names[j] ?? '');
  return columns.map((column, j) => column ?? nameOf(j));
}

/** Keeps the order of a side that moved columns, and puts each new column of the other side after its left neighbour. */
function mergeColumns(base: readonly Column[], first: readonly Column[], second: readonly Column[]): Column[] {
  const hasMoved = (columns: readonly Column[]): boolean =>
    !isSame(
      columns.filter((column) => base.includes(column)),
      base.filter((column) => columns.includes(column)),
    );
  const [leading, other] = hasMoved(second) && !hasMoved(first) ? [second, first] : [first, second];
  const merged = [...leading];
  let next = 0;
  for (const column of other) {
    if (typeof column === 'string' && !merged.includes(column)) merged.splice(next, 0, column);
    if (merged.includes(column)) next = merged.indexOf(column) + 1;
  }
  return merged.filter((column) => typeof column === 'string' || other.includes(column));
}

/**
 * Converts a row to the merged columns, or returns null if its cells don't fit the columns in `from`. A new value in a
 * removed column is a *leftover*, and is kept after the last column: removing the middle column turns `| Dee | 9 | 70
 * |` into `| Dee | 70 | 9 |`.
 *
 * @param oldCells the values that were removed along with their column
 */
function reshape(
  line: string,
  from: readonly Column[],
  { base, merged: to }: Layout,
  oldCells: readonly string[],
): { readonly text: string; readonly hasLeftovers: boolean } | null {
  if (isSame(from, to)) return { text: line, hasLeftovers: false };
  const row = rowOf(line);
  if (row === null || row.cells.length > from.length) return null;
  const leftovers = row.cells.filter((cell, i) => {
    const column = from[i] ?? '';
    return !to.includes(column) && !isDelimiterRow(line) && !['', oldCells[base.indexOf(column)]].includes(cell.trim());
  });
  const cells = to.map((column) => row.cells[from.indexOf(column)] ?? (isDelimiterRow(line) ? ' --- ' : '  '));
  const edges = row.start.endsWith('|') ? row : { start: `${row.start}|`, end: '|' };
  return { text: rowText({ ...edges, cells: [...cells, ...leftovers] }), hasLeftovers: leftovers.length > 0 };
}

/**
 * Returns the cells that a side removed, with the others blanked. A column may be removed from the header but remain in
 * a row.
 */
function removedCells(before: readonly string[], after: readonly string[]): string[] {
  const count = (cells: readonly string[], cell: string): number => cells.filter((each) => each === cell).length;
  return before.slice(0, maxColumns).map((cell) => (count(after, cell) < count(before, cell) ? cell : ''));
}

function isSame(a: readonly Column[], b: readonly Column[]): boolean {
  return a.length === b.length && a.every((each, i) => each === b[i]);
}
