/**
 * Lays out a table's cells in a grid. Markdown has no merged cells, so a merged cell's content goes in its top-left
 * slot.
 */
import { tableLimits } from '../../../../src/markdown/grammar/tables.ts';
import type { ColumnAlignment, Block, CellContent, Table } from '../../../../src/markdown/writing/content.ts';
import { attribute, childrenOf, find, integerAttribute, type HtmlElement } from './elements.ts';

export interface CellReader {
  isHidden(element: HtmlElement): boolean;
  read(cell: HtmlElement, row: HtmlElement): { readonly blocks: CellContent; readonly alignment: string };
}

/** A larger table would not fit into a note. */
const maxCells = 300_000;

/** Whether a table is only used for layout, as in a newsletter. */
export function isLayoutTable(table: HtmlElement): boolean {
  const cells = groupsOf(table).flatMap((rows) => rows.flatMap((row) => childrenOf(row, 'td', 'th')));
  if (cells.length < 2 || attribute(table, 'role') === 'presentation') return true;
  const isGrid =
    groupsOf(table)
      .flat()
      .filter((row) => childrenOf(row, 'td', 'th').length > 1).length > 1;
  return !isGrid && find(table, ({ tagName }) => tagName === 'table' || tagName === 'pre') !== null;
}

/** Throws RangeError if the table is too large. */
export function tableOf(table: HtmlElement, reader: CellReader): Table {
  const grid: (CellContent | undefined)[][] = [];
  const alignments: Set<string>[] = [];
  let cells = 0;
  for (const group of groupsOf(table)) {
    const first = grid.length;
    const rows = group.map((): (CellContent | undefined)[] => []);
    for (const [at, row] of group.entries()) {
      let column = 0;
      for (const cell of childrenOf(row, 'td', 'th')) {
        while (rows[at]?.[column] !== undefined) column += 1;
        const width = Math.max(1, integerAttribute(cell, 'colspan') ?? 1);
        const height =
          integerAttribute(cell, 'rowspan') === 0 ? Infinity : Math.max(1, integerAttribute(cell, 'rowspan') ?? 1);
        const covered = rows.slice(at, at + height);
        cells += width * covered.length;
        if (cells > maxCells) throw new RangeError('The table is too large.');
        const { blocks, alignment } = reader.read(cell, row);
        for (const line of covered) for (let step = 0; step < width; step += 1) line[column + step] = [];
        if (covered[0] !== undefined) covered[0][column] = blocks;
        if (first + at > 0 && width === 1 && blocks.length > 0) (alignments[column] ??= new Set()).add(alignment);
        column += width;
      }
    }
    for (const [at, row] of group.entries()) if (!reader.isHidden(row)) grid.push(rows[at] ?? []);
  }
  const columns = grid.reduce((most, row) => Math.max(most, row.length), 1);
  if (columns > tableLimits.columns || columns * grid.length > maxCells)
    throw new RangeError('The table is too large.');
  return {
    type: 'table',
    rows: grid.filter((row) => row.length > 0).map((row) => Array.from({ length: columns }, (_, at) => row[at] ?? [])),
    alignments: Array.from({ length: columns }, (_, at) => sharedAlignment(alignments[at])),
  };
}

/** Treats a first row with a single merged cell as a title, and the next row as the column headers. */
export function splitTableTitle(table: Table, element: HtmlElement): Block[] {
  const [cell, other] = groupsOf(element)
    .flat()
    .slice(0, 1)
    .flatMap((row) => childrenOf(row, 'td', 'th'));
  const width = cell === undefined || other !== undefined ? 0 : (integerAttribute(cell, 'colspan') ?? 1);
  const [title, ...rows] = table.rows;
  const isTitle = width > 1 && width >= table.alignments.length && rows.length > 1;
  return isTitle ? [...(title?.[0] ?? []), { ...table, rows }] : [table];
}

/** Returns the rows of the head, the bodies and the foot, in the order in which a page shows them. */
function groupsOf(table: HtmlElement): HtmlElement[][] {
  return ['thead', 'tbody', 'tfoot'].flatMap((name) => childrenOf(table, name)).map((group) => childrenOf(group, 'tr'));
}

function sharedAlignment(alignments: ReadonlySet<string> = new Set()): ColumnAlignment {
  const [only] = alignments.size === 1 ? alignments : [];
  return only === 'center' || only === 'right' ? only : 'left';
}
