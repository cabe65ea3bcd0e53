/**
 * Reads a CSV file that must fit in a note as a table. If a spreadsheet saved it, it may have another delimiter and
 * empty rows.
 */
import { pipeline } from 'node:stream/promises';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { parse } from 'csv-parse';
import { tableLimits } from '../../../markdown/grammar/tables.ts';
import { limits } from '../../../notes/types.ts';

/**
 * How much to parse before yielding. Kept small because the parser creates an Error for every row shorter than the
 * first, so a slice of such rows takes about 10 ms.
 */
const sliceBytes = 1_024;
/** The minimum output per line break, which becomes `<br>` or the pipes around a row. */
const leastOfLine = 4;
/** The minimum output per cell: a pipe and two spaces. */
const leastOfCell = 3;

/** Returns the non-empty rows, padded to the same number of cells. */
export async function csvRows(csv: string): Promise<string[][] | 'too-long' | 'unreadable'> {
  const [hint = '', declared] = /^sep=(.)\n/i.exec(csv) ?? [];
  const text = withoutEmptyEnd(csv.slice(hint.length));
  if (leastLengthOf(text) > limits.noteLength) return 'too-long';
  const rows: string[][] = [];
  const parser = parse({ delimiter: declared ?? delimiterOf(text), relax_quotes: true, relax_column_count: true });
  try {
    await pipeline(slicesOf(Buffer.from(text)), parser, async (all: AsyncIterable<string[]>) => {
      for await (const row of all) if (row.some((cell) => cell.trim() !== '')) rows.push(row);
    });
  } catch {
    return 'unreadable';
  }
  const width = rows.reduce((widest, row) => Math.max(widest, row.length), 0);
  if (width > tableLimits.columns || leastOfCell * width * rows.length > limits.noteLength) return 'too-long';
  return rows.map((row) => Array.from({ length: width }, (_, column) => row[column] ?? ''));
}

/** Trims trailing empty rows. A spreadsheet can write a million rows of bare delimiters below the data. */
function withoutEmptyEnd(text: string): string {
  let end = text.length;
  while (end > 0 && ',;\t \n'.includes(text.charAt(end - 1))) end -= 1;
  const lineEnd = text.indexOf('\n', end);
  return lineEnd < 0 ? text : text.slice(0, lineEnd);
}

/** Returns a lower bound for the table's length, without parsing it. */
function leastLengthOf(text: string): number {
  let length = 0;
  for (const character of text) {
    if (character === '\n') length += leastOfLine;
    else if (!'",;\t '.includes(character)) length += 1;
  }
  return length;
}

function delimiterOf(text: string): string {
  const header = /^.+/m.exec(text.slice(0, 100_000).replace(/"[^"]*"/g, 'x'))?.[0] ?? '';
  const [commonest = ','] = [',', ';', '\t'].sort((a, b) => header.split(b).length - header.split(a).length);
  return commonest;
}

async function* slicesOf(bytes: Buffer): AsyncGenerator<Buffer> {
  for (let from = 0; from < bytes.length; from += sliceBytes) {
    yield bytes.subarray(from, from + sliceBytes);
    await nextTurn();
  }
}
