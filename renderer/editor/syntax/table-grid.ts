import type { columnsOf } from '../../../src/markdown/table-columns.ts';

/** In em, including the gap to the next column. */
const cellPadding = 1.5;

/** Returns the `grid-template-columns` that all rows of a table share, including suggested ones. */
export const gridColumnsOf = (columns: ReturnType<typeof columnsOf>): string =>
  columns.map(({ least, share }) => `minmax(${least + cellPadding}em, ${share}fr)`).join(' ');
