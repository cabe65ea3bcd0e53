/** If a side has added, removed or moved columns, the rows of the other side get the new columns before they are merged. */
import { otherSide, sides, vacate, type AlignedLines, type LinePlace, type Side } from '../places/places.ts';
import { isRuler, rowOf, rowText } from '../words/line-syntax.ts';

/** The index of a column in the base, or the name of a new one. */
type Column = number | string;

const mostColumns = 64;
const sampledRows = 20;

export function alignColumns({ orders, stamp }: AlignedLines): void {
  const tables = [tablesOf(orders[0], 0), tablesOf(orders[1], 1)] as const;
  for (const [head, firstRows] of tables[0]) {
    const secondRows = tables[1].get(head);
    if (secondRows === undefined || head.base === null || !head.isChanged.includes(true)) continue;
    const rows = new Set([...firstRows, ...secondRows]);
    const base = cellsOf(head.base).map((_, i) => i);
    if (base.length > mostColumns || head.lines.some((line) => cellsOf(line?.text ?? '').length > mostColumns))
      continue;
    const [first, second] = sides.map((side) => columnsOf(head, [...rows], side));
    if (first === undefined || second === undefined || [first, second].every((each) => isSame(each, base))) continue;
    const merged = mergeColumns(base, first, second);
    const inTable = [new Set(firstRows), new Set(secondRows)];
    for (const row of rows) {
      if (!row.isChanged.includes(true)) continue;
      const oldCells = cellsOf(row.base ?? '');
      const oldBase = row.base;
      const removed = row.lines.map((line) => removedCells(oldCells, cellsOf(line?.text ?? '')));
      row.base &&= reshape(row.base, base, merged, oldCells, base)?.text ?? row.base;
      for (const side of sides) {
        const [line, columns] = [row.lines[side], side === 0 ? first : second];
        if (line === null || !row.isChanged[side] || inTable[side]?.has(row) === false) continue;
        const reshaped = reshape(line.text, columns, merged, removed[otherSide(side)] ?? [], base);
        if (reshaped?.hasLeftovers ?? true) row.finding = 'doubt';
        if (reshaped === null) continue;
        row.lines[side] = { ...line, text: reshaped.text };
        if (row.isChanged[otherSide(side)]) continue;
        const hasOnlyNewShape =
          !isSame(columns, base) &&
          !row.hasOldBase &&
          line.text !== oldBase &&
          isSame(cellsOf(reshaped.text), cellsOf(row.base ?? ''));
        if (hasOnlyNewShape && row.lines[otherSide(side)] === null) vacate(row);
        else if (reshaped.text !== line.text) row.result = [{ ...line, text: reshaped.text, stamp }];
      }
    }
  }
}

/** Returns the rows of each table of one side, by its head. The head is the first row. */
function tablesOf(order: readonly LinePlace[], side: Side): Map<LinePlace, LinePlace[]> {
  const tables = new Map<LinePlace, LinePlace[]>();
  let rows: LinePlace[] | null = null;
  for (const [i, place] of order.entries()) {
    if (place.lines[side]?.text.includes('|') !== true) rows = null;
    else if (rows !== null) rows.push(place);
    else if (isRuler(order[i + 1]?.lines[side]?.text ?? '')) tables.set(place, (rows = [place]));
  }
  return tables;
}

/** Recognises a column by its name, else by its cells, else by its position between known columns. */
function columnsOf(head: LinePlace, rows: readonly LinePlace[], side: Side): Column[] {
  const [old, names] = [cellsOf(head.base ?? ''), cellsOf(head.lines[side]?.text ?? '')];
  const samples = rows
    .filter((row) => row !== head && row.base !== null && row.lines[side] !== null && !isRuler(row.base))
    .slice(0, sampledRows)
    .map(({ base, lines }) => [cellsOf(base ?? ''), cellsOf(lines[side]?.text ?? '')] as const);
  const hasSameCells = (i: number, j: number): boolean =>
    2 * samples.filter(([before, after]) => before[i] !== '' && before[i] === after[j]).length > samples.length;
  const hasSameName = (i: number, j: number): boolean => old[i] === names[j];
  const columns: (number | null)[] = names.map(() => null);
  const followsSame = (i: number, j: number): boolean => old.length === names.length && i === j;
  const rules = [
    (i: number, j: number) => hasSameName(i, j) && hasSameCells(i, j),
    hasSameName,
    hasSameCells,
    followsSame,
  ];
  for (const isSameColumn of rules)
    for (const j of names.keys())
      columns[j] ??= [...old.keys()].find((i) => !columns.includes(i) && isSameColumn(i, j)) ?? null;
  // Two new columns without a name are different columns.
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
 * Returns a row with the columns `to`, or null if its cells do not fit the columns `from`. A new value in a column that the other
 * side has removed stays behind the last column.
 */
function reshape(
  line: string,
  from: readonly Column[],
  to: readonly Column[],
  oldCells: readonly string[],
  base: readonly Column[],
): { readonly text: string; readonly hasLeftovers: boolean } | null {
  if (isSame(from, to)) return { text: line, hasLeftovers: false };
  const row = rowOf(line);
  if (row === null || row.cells.length > from.length) return null;
  const leftovers = row.cells.filter((cell, i) => {
    const column = from[i] ?? '';
    return !to.includes(column) && !isRuler(line) && !['', oldCells[base.indexOf(column)]].includes(cell.trim());
  });
  const cells = to.map((column) => row.cells[from.indexOf(column)] ?? (isRuler(line) ? ' --- ' : '  '));
  const edges = row.start.endsWith('|') ? row : { start: `${row.start}|`, end: '|' };
  return { text: rowText({ ...edges, cells: [...cells, ...leftovers] }), hasLeftovers: leftovers.length > 0 };
}

/** Empties the cells that a side still has. A column can leave the head of a table and stay in a row. */
function removedCells(before: readonly string[], after: readonly string[]): string[] {
  const count = (cells: readonly string[], cell: string): number => cells.filter((each) => each === cell).length;
  return before.slice(0, mostColumns).map((cell) => (count(after, cell) < count(before, cell) ? cell : ''));
}

function cellsOf(line: string): string[] {
  return rowOf(line)?.cells.map((cell) => cell.trim()) ?? [];
}

function isSame(a: readonly Column[], b: readonly Column[]): boolean {
  return a.length === b.length && a.every((each, i) => each === b[i]);
}
