import type { SyntaxNode } from '@lezer/common';
import { Paragraph, Table, TableCell, TableRow, type IParagraphOptions } from 'docx';
import type { Direction } from '../../markdown/direction.ts';
import { columnsOf, type Alignment, type TableColumn } from '../../markdown/table-columns.ts';
import type { NoteScope } from './note-scope.ts';
import { colours, hairline, shadingOf, styleIds, tableFontPoints, textWidthTwips } from './styles.ts';

/** Word cannot open a file with a wider table. Any extra cells are merged into the last column. */
const maxColumns = 63;
const paddingTwips = 80;
const twipsPerPoint = 20;
const unreadColumn: TableColumn = { alignment: 'start', least: 2, share: 1 };

export interface TablePlacement {
  readonly direction: Direction;
  readonly indent: number;
}

export interface CellContext {
  readonly isHead: boolean;
  readonly roomTwips: number;
  readonly options: IParagraphOptions;
}

/** The table spans the text width, and repeats its header on each page. */
export function wordTableOf(
  table: SyntaxNode,
  { note, size }: NoteScope,
  { direction, indent }: TablePlacement,
  paragraphOf: (cell: SyntaxNode, setting: CellContext) => Paragraph,
): Table {
  const rows = [...table.getChildren('TableHeader'), ...table.getChildren('TableRow')].map((row) =>
    row.getChildren('TableCell'),
  );
  const count = rows.reduce((most, cells) => Math.max(most, cells.length), 1);
  const known = columnsOf(table, note);
  const columns = Array.from({ length: Math.min(count, maxColumns) }, (_unused, index) => known[index] ?? unreadColumn);
  // Count two elements per cell: the cell and its paragraph.
  size.addElements(2 * rows.length * columns.length);
  const room = textWidthTwips - indent;
  const isNarrow = sum(leastWidths(columns, tableFontPoints.usual)) > room;
  const widths = widthsOf(columns, isNarrow ? tableFontPoints.small : tableFontPoints.usual, room);
  const style = isNarrow ? styleIds.smallCell : styleIds.cell;

  const rowOf = (cells: readonly SyntaxNode[], isHead: boolean): TableRow => {
    const children = columns.map(({ alignment }, index) => {
      const width = widths[index] ?? 0;
      const options = { style, alignment: sideOf(alignment, direction) };
      const setting = { isHead, options, roomTwips: Math.max(paddingTwips, width - 2 * paddingTwips) };
      const own = cells.slice(index, index === maxColumns - 1 ? undefined : index + 1);
      return new TableCell({
        width: { size: width, type: 'dxa' },
        ...(isHead && { shading: shadingOf(colours.box) }),
        children: own.length === 0 ? [new Paragraph({ style })] : own.map((cell) => paragraphOf(cell, setting)),
      });
    });
    return new TableRow({ ...(isHead && { tableHeader: true }), children });
  };

  return new Table({
    rows: rows.map((cells, index) => rowOf(cells, index === 0)),
    layout: 'fixed',
    width: { size: sum(widths), type: 'dxa' },
    indent: { size: indent },
    columnWidths: widths,
    margins: { left: paddingTwips, right: paddingTwips },
    borders: Object.fromEntries(sides.map((side) => [side, hairline])),
    visuallyRightToLeft: direction === 'rtl',
  });
}

const sides = ['top', 'bottom', 'left', 'right', 'insideHorizontal', 'insideVertical'] as const;

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

const leastWidths = (columns: readonly TableColumn[], points: number): number[] =>
  columns.map(({ least }) => least * points * twipsPerPoint + 2 * paddingTwips);

/** Each column gets room for its longest word, and its share of the rest. If the words do not fit, all columns shrink. */
function widthsOf(columns: readonly TableColumn[], points: number, room: number): number[] {
  const least = leastWidths(columns, points);
  const scale = Math.min(1, room / sum(least));
  const restForShare = Math.max(0, room - sum(least)) / sum(columns.map(({ share }) => share));
  return columns.map(({ share }, index) => Math.floor((least[index] ?? 0) * scale + share * restForShare));
}

/** A cell follows its table's direction, regardless of its own text. */
function sideOf(alignment: Alignment, direction: Direction): 'left' | 'center' | 'right' {
  if (alignment === 'center') return 'center';
  return (alignment === 'start') === (direction === 'ltr') ? 'left' : 'right';
}
