/**
 * Interprets a suggestion that adds table rows. Its passage excludes the row's outer pipes and often some cells, and
 * people type new rows with or without outer pipes. The text around the passage stays in its own row, and every other
 * line becomes a complete row.
 */
import type { EditorState } from '@codemirror/state';
import { commonTokenEnds } from '../../notes/text/common-ends.ts';
import { withoutCriticMarks } from '../../notes/text/critic-marks.ts';
import type { Splice } from '../../notes/text/splices.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import { lineMarksAt } from '../typing/line-marks.ts';
import { tableOf } from '../typing/table-cells.ts';

/** `above + rows + below` replaces the range, which covers the rows of the passage. */
export interface AddedRows extends TextRange {
  readonly above: string;
  readonly rows: string;
  readonly below: string;
}

const bar = /(?<!\\)\|/;
const openingBar = /^\s*\| */;
const closingBar = /(?<! ) *(?<!\\)\|\s*$/;

/** `insert` is the new wording of a whole passage. Returns null if it adds no rows, or if they are right as written. */
export function addedRows(state: EditorState, { from, to, insert }: Splice): AddedRows | null {
  if (!insert.includes('\n') || !bar.test(insert)) return null;
  const { doc } = state;
  const table = tableOf(state, doc.lineAt(from));
  if (table === null || to > table.to) return null;
  const dashes = doc.line(doc.lineAt(table.from).number + 1);
  const { outer } = lineMarksAt(state, dashes.from);
  const linesOf = (text: string): string[] => text.replaceAll(`\n${outer}`, '\n').split('\n');
  const textOf = (start: number, end: number): string => withoutCriticMarks(doc.sliceString(start, end));
  const old = linesOf(textOf(from, to));
  if (linesOf(insert).length <= old.length) return null;

  const range = { from: lineMarksAt(state, from).textFrom, to: doc.lineAt(to).to };
  const left = textOf(range.from, from);
  const right = textOf(to, range.to);
  const typed = linesOf(insert).filter((line) => line.trim() !== '');
  const isInHead = to < dashes.from;
  // A passage that includes the delimiter row may also change the columns.
  const columns = cellsIn(from < dashes.from && !isInHead ? (typed[1] ?? '') : dashes.text.slice(outer.length)).length;
  const existing = new Set(linesOf(textOf(range.from, range.to)));
  const isWhole = (row: string): boolean =>
    existing.has(row) || (cellsIn(row).length === columns && openingBar.test(row) === closingBar.test(row));
  const [asWritten = ''] = (left + insert + right).split('\n\n');
  if (!isInHead && linesOf(asWritten).every(isWhole)) return null;

  const oldFirst = old[0] ?? '';
  const oldLast = old.at(-1) ?? '';
  const first = mostSimilar(old.length === 1 ? typed : typed.slice(0, -1), oldFirst);
  const last = old.length === 1 ? first : typed.length - 1 - mostSimilar(typed.slice(first + 1).reverse(), oldLast);
  const staysInCell = !bar.test(old.join('')) && !bar.test(typed.toSpliced(first, 1).join(''));
  if (staysInCell) return null;

  const rows = typed.map((line, index) => {
    if (index !== first && index !== last) return existing.has(line) ? line : completed(line, columns);
    const words = withoutAddedBars(line, index === first ? oldFirst : oldLast);
    const row = rejoined(index === first ? left : '', words, index === last ? right : '', columns);
    return isWhole(row) ? row : completed(row, columns);
  });
  const lineBreak = `\n${outer}`;
  const above = rows.slice(0, first);
  const own = rows.slice(first, last + 1);
  const below = rows.slice(last + 1);
  // Only the header can be above the delimiter row.
  if (from < dashes.from) below.unshift(...above.splice(0));
  return {
    from: range.from,
    to: Math.max(range.to, dashes.to),
    above: above.map((row) => row + lineBreak).join(''),
    rows: own.join(lineBreak) + (isInHead ? `\n${dashes.text}` : ''),
    below: below.map((row) => lineBreak + row).join(''),
  };
}

const cellsIn = (row: string): string[] => row.replace(openingBar, '').replace(closingBar, '').split(bar);

const contentOf = (text: string): string =>
  text
    .split(bar)
    .map((cell) => cell.trim())
    .filter((cell) => cell !== '')
    .join('|');

/**
 * Returns the index of the line that corresponds to `old`: an exact match, or else the closest by prefix, suffix and
 * number of pipes.
 */
function mostSimilar(lines: readonly string[], old: string): number {
  const wanted = contentOf(old);
  const characters = wanted.split('');
  const cells = old.split(bar).length;
  const scores = lines.map((line) => {
    if (contentOf(line) === wanted) return Infinity;
    const { start, end } = commonTokenEnds(contentOf(line).split(''), characters);
    return start + end + (line.split(bar).length === cells ? wanted.length : 0);
  });
  return scores.reduce((best, score, index) => (score > (scores[best] ?? 0) ? index : best), 0);
}

/** Strips outer pipes if the line has more pipes than before. Otherwise a pipe at either end means an empty cell. */
function withoutAddedBars(line: string, old: string): string {
  return [closingBar, openingBar].reduce(
    (words, edge) => (words.split(bar).length > old.split(bar).length ? words.replace(edge, '') : words),
    line,
  );
}

/** Wraps `words` in the rest of their row. If that makes the row too long, drops any side that is empty or was retyped. */
function rejoined(left: string, words: string, right: string, columns: number): string {
  const content = contentOf(words);
  const lefts = content.startsWith(contentOf(left)) ? [left, '| '] : [left];
  const rights = content.endsWith(contentOf(right)) ? [right, ' |'] : [right];
  const rows = lefts.flatMap((start) => rights.map((end) => start + words + end));
  return rows.find((row) => cellsIn(row).length <= columns) ?? left + words + right;
}

/** Adds any missing pipes. Surplus cells would be invisible, so their text is appended to the last column. */
function completed(row: string, columns: number): string {
  const cells = cellsIn(row).map((cell) => cell.trim());
  const rest = cells.splice(columns - 1).filter((cell) => cell !== '');
  const fitted = [...Array.from({ length: columns - 1 }, (_, index) => cells[index] ?? ''), rest.join(' \\| ')];
  return `|${fitted.map((cell) => (cell === '' ? ' |' : ` ${cell} |`)).join('')}`;
}
