import type { SyntaxNode } from '@lezer/common';
import type { ParsedNote } from './parsed-note.ts';
import { VisibleText } from './visible-text.ts';

export type Alignment = 'start' | 'center' | 'end';

export interface TableColumn {
  readonly alignment: Alignment;
  /** The estimated width of the longest word, in em. */
  readonly least: number;
  /** The column's relative width. Columns with longer text get more. */
  readonly share: number;
}

/** The editor recomputes the columns after every change, so only this many cells are sampled. */
const cellsRead = 400;
/** The widest word that a column makes room for, in em. Longer ones, such as URLs, are wrapped. */
const longestWord = 14;

/** Returns the columns of a `Table`. A row can have more cells than the head, and these get columns too. */
export function columnsOf(table: SyntaxNode, note: ParsedNote): TableColumn[] {
  const dashes = note.textOf(table.getChild('TableDelimiter') ?? table).match(/:?-+:?/g) ?? [];
  const texts: string[] = [];
  const lengths: number[] = [];
  let count = 0;
  for (let row = table.firstChild; row !== null && count < cellsRead; row = row.nextSibling) {
    for (const [column, cell] of row.getChildren('TableCell').entries()) {
      const text = cell.firstChild === null ? note.textOf(cell) : new VisibleText(note, cell).text;
      texts[column] = `${texts[column] ?? ''} ${text}`;
      lengths[column] = Math.max(lengths[column] ?? 0, widthOf(text));
      count += 1;
    }
  }
  return texts.map((text, column) => {
    const least = (text.match(words) ?? []).reduce((most, word) => Math.max(most, widthOf(word)), 2);
    return {
      alignment: alignmentOf(dashes[column] ?? ''),
      least: Math.ceil(Math.min(longestWord, least)),
      share: Math.min(3, 1 + Math.floor((lengths[column] ?? 0) / 20)),
    };
  });
}

/**
 * Matches unbreakable words. Chinese can wrap anywhere, but is grouped in fours so that its columns don't get too
 * narrow.
 */
const words = /[^\s\u2e80-\uffef]+|[\u2e80-\uffef]{1,4}/g;

const widthOf = (text: string): number =>
  0.62 * text.length + 0.38 * (text.match(/[MWmw@%\u2e80-\uffef]/g)?.length ?? 0);

function alignmentOf(dashes: string): Alignment {
  if (!dashes.endsWith(':')) return 'start';
  return dashes.startsWith(':') ? 'center' : 'end';
}
