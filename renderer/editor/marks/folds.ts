/** A fold hides the text from the end of a line to the end of a later line. `outline/folding.ts` makes and opens folds. */
import { foldedRanges } from '@codemirror/language';
import type { EditorState, Line } from '@codemirror/state';
import type { TextRange } from '../../../src/notes/text/text-range.ts';

/** Returns the outer folds first. */
export function foldsTouching(state: EditorState, range: TextRange): TextRange[] {
  const folds: TextRange[] = [];
  foldedRanges(state).between(range.from, range.to, (from, to) => void folds.push({ from, to }));
  return folds.sort((one, other) => one.from - other.from || other.to - one.to);
}

/** Returns the fold that begins at the end of a line. */
export function foldAfter(state: EditorState, { to }: Line): TextRange | null {
  return foldsTouching(state, { from: to, to }).find(({ from }) => from === to) ?? null;
}

/** Returns the outermost fold that hides a position. The position after a fold's `…` is the end of its last hidden line. */
export function foldContaining(state: EditorState, position: number): TextRange | null {
  return foldsTouching(state, { from: position, to: position }).find(({ from }) => from < position) ?? null;
}

/** Maps a position inside a fold to the fold's visible start. */
export const visiblePosition = (state: EditorState, position: number): number =>
  foldContaining(state, position)?.from ?? position;

/** Extends a range of lines back to the heading of any fold that it starts in, and over any fold at its end. */
export function expandToFolds(state: EditorState, lines: TextRange): TextRange {
  const [last] = foldsTouching(state, { from: lines.to, to: lines.to });
  return { from: state.doc.lineAt(visiblePosition(state, lines.from)).from, to: last?.to ?? lines.to };
}
