import { plainPreview } from '../../../review/plain-preview.ts';

/** Returns the start of a change as plain text, for a row in the history. */
export function plainExcerpt(start: string): string {
  return plainPreview(withCellsApart(start)) || start;
}

/** Joins the rows of a table into one cell, which reads `Ana · tents, Bo · pegs`. */
function withCellsApart(excerpt: string): string {
  return excerpt.replace(/^\|.*(?:\n\|.*)*/gm, (table) => {
    const rows = table.split('\n').map((row) => filledCells(row).join(' · '));
    return `| ${rows.filter((row) => row !== '').join(', ')}`;
  });
}

function filledCells(row: string): string[] {
  const cells = row.split(/(?<!\\)\|/).map((cell) => cell.trim());
  return cells.filter((cell) => /[^:-]/.test(cell));
}
