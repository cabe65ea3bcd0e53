import type { Transaction } from '@codemirror/state';
import type { SourceRange } from '../../../src/markdown/parsed-note.ts';
import { linesBetween } from '../../../src/markdown/typing/line-marks.ts';

/** Maps the passage of an unsent comment through a change. If the change moves its line, the passage follows it. */
export function passageAfter(passage: SourceRange, { changes, startState, state }: Transaction): SourceRange {
  const ends = [changes.mapPos(passage.from, 1), changes.mapPos(passage.to, -1)];
  const mapped = { from: Math.min(...ends), to: Math.max(...ends) };
  const line = startState.doc.lineAt(passage.from);
  const isIntact = state.sliceDoc(mapped.from, mapped.to) === startState.sliceDoc(passage.from, passage.to);
  if (isIntact || passage.to > line.to) return mapped;

  const written: SourceRange[] = [];
  changes.iterChangedRanges((_fromA, _toA, from, to) => void written.push({ from, to }));
  const moved = written
    .flatMap(({ from, to }) => linesBetween(state, from, to).filter((each) => from < each.to && each.from < to))
    .find(({ text }) => text === line.text);
  if (moved === undefined) return mapped;
  const shift = moved.from - line.from;
  return { from: passage.from + shift, to: passage.to + shift };
}
