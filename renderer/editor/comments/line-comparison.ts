/** Splits a diff's removed text for display, into inline words and whole lines above or below an editor line. */
import type { ReadableLine, ReadableText, StyledRun } from '../../../src/markdown/readable-text.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';

export interface RemovedLine extends Pick<ReadableLine, 'marker' | 'column' | 'depth' | 'heading'> {
  readonly runs: readonly StyledRun[];
  readonly cells: readonly (readonly StyledRun[])[];
}

export type RemovedText =
  | { readonly type: 'words'; readonly runs: readonly StyledRun[] }
  /** Whole lines above (-1) or below (1) a line of the editor. */
  | { readonly type: 'lines'; readonly lines: readonly RemovedLine[]; readonly side: -1 | 1 };

/** `other` consists of whole lines, and the range is the part of it that the editor lacks. */
export function findRemovedTexts(other: ReadableText, { from: start, to: end }: TextRange): RemovedText[] {
  const touched = other.lines.filter(({ from, to }) => from <= end && start <= to);
  const first = touched[0];
  const last = touched.at(-1);
  if (first === undefined || last === undefined || start === end) return [];
  const words = (range: TextRange): RemovedText[] => {
    const runs = other.runsOf(range);
    return runs.length === 0 ? [] : [{ type: 'words', runs }];
  };
  const lines = (whole: readonly ReadableLine[], side: -1 | 1): RemovedText => ({
    type: 'lines',
    side,
    lines: whole.flatMap((line) => absentLine(other, line) ?? []),
  });
  if (first === last) return words({ from: start, to: end });
  if (start === first.from && end === last.from) return [lines(touched.slice(0, -1), -1)];
  if (end >= (last.cells.at(-1)?.to ?? last.to))
    return [...words({ from: start, to: first.to }), lines(touched.slice(1), 1)];
  if (start <= (first.cells[0]?.from ?? first.textFrom))
    return [lines(touched.slice(0, -1), -1), ...words({ from: last.textFrom, to: end })];
  // The difference splits a line, so its line breaks go inside the text.
  return words({ from: start, to: end });
}

/** Returns null for a line that has only syntax, such as a code fence. */
function absentLine(text: ReadableText, line: ReadableLine): RemovedLine | null {
  const { marker, column, depth, heading, textFrom, to } = line;
  const runs = text.runsOf({ from: textFrom, to });
  if (runs.length === 0 && textFrom < to && line.cells.length === 0) return null;
  return { marker, column, depth, heading, runs, cells: line.cells.map((cell) => text.runsOf(cell)) };
}
