/** A run is a sequence of adjacent comment marks. It spans several positions, but looks like one to the user. */
import type { EditorState } from '@codemirror/state';
import type { TextRange } from '../../notes/text/text-range.ts';
import { criticMarksBetween } from '../note-comments.ts';
import type { CriticMark } from '../../notes/text/critic-marks.ts';
import { parsedNoteOf } from './syntax.ts';

export interface MarkRun extends TextRange {
  readonly marks: readonly CriticMark[];
}

/** Returns the runs in the lines of a range. */
export function runsInLines(state: EditorState, { from, to }: TextRange): MarkRun[] {
  const lines = { from: state.doc.lineAt(from).from, to: state.doc.lineAt(to).to };
  const runs: { from: number; to: number; marks: CriticMark[] }[] = [];
  for (const mark of criticMarksBetween(parsedNoteOf(state), lines)) {
    const last = runs.at(-1);
    if (last?.to === mark.from) {
      last.marks.push(mark);
      last.to = mark.to;
    } else runs.push({ from: mark.from, to: mark.to, marks: [mark] });
  }
  return runs;
}

export function runAt(state: EditorState, position: number): MarkRun | undefined {
  for (let range = { from: position, to: position }; ;) {
    const marks = criticMarksBetween(parsedNoteOf(state), range);
    const first = marks[0];
    const last = marks.at(-1);
    if (first === undefined || last === undefined) return undefined;
    if (first.from === range.from && last.to === range.to) return { ...range, marks };
    range = { from: first.from, to: last.to };
  }
}

/** Returns the position in a run after all passages that end there, and before those that start. */
export function betweenPassages({ from, marks }: MarkRun): number {
  return marks.filter(({ type }) => type !== 'start').at(-1)?.to ?? from;
}

export function moveOutsideMarks(state: EditorState, position: number): number {
  const run = runAt(state, position);
  return run === undefined ? position : betweenPassages(run);
}
