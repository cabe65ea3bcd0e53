/** Keeps the cursor in the text: out of the marks of lists and quotes, and away from the bars of tables. */
import { EditorSelection, EditorState } from '@codemirror/state';
import type { Extension, Line } from '@codemirror/state';
import { Direction } from '@codemirror/view';
import type { Command, KeyBinding } from '@codemirror/view';
import type { SourceRange } from '../../../src/notes/markdown/parsed-note.ts';
import { cellsOf } from './table-cells.ts';
import { frameAt, textsOfLine } from './frames.ts';
import { lineMarksAt } from './line-marks.ts';
import { clamp } from './nodes.ts';

/** The level of a heading is visible at the cursor, and can be edited. */
function placesIn(state: EditorState, line: Line): SourceRange[] {
  const frame = frameAt(state, line.from);
  if (frame?.name === 'Table') return textsOfLine(state, frame, line);
  const { textFrom, heading } = lineMarksAt(state, line.from);
  return [{ from: textFrom - heading.length, to: line.to }];
}

export const cursorInText: Extension = EditorState.transactionFilter.of((transaction) => {
  const { startState: state, selection, docChanged } = transaction;
  if (docChanged || selection === undefined || !selection.main.empty || !transaction.isUserEvent('select'))
    return transaction;
  const { doc } = state;
  const { head } = selection.main;
  const line = doc.lineAt(head);
  const places = placesIn(state, line);
  if (places.some(({ from, to }) => from <= head && head <= to)) return transaction;
  const { head: previous, empty } = state.selection.main;
  const before = places.filter(({ to }) => to < head).at(-1)?.to;
  const after = places.find(({ from }) => from > head)?.from;
  let anchor = before === undefined || (after !== undefined && after - head < head - before) ? after : before;
  // The cursor was at the edge already, so an arrow key takes it to the next text.
  const isLeaving = empty && !transaction.isUserEvent('select.pointer') && (previous === before || previous === after);
  if (isLeaving || anchor === undefined) {
    anchor = head > previous ? (after ?? edgeOf(state, line, 1)) : (before ?? edgeOf(state, line, -1));
  }
  const cursor = EditorSelection.cursor(
    anchor ?? previous,
    anchor === before ? -1 : 1,
    undefined,
    selection.main.goalColumn,
  );
  return [transaction, { selection: EditorSelection.create([cursor]) }];
});

/** The nearest place in the lines below or above. */
function edgeOf(state: EditorState, line: Line, direction: 1 | -1): number | undefined {
  for (let number = line.number + direction; number >= 1 && number <= state.doc.lines; number += direction) {
    const places = placesIn(state, state.doc.line(number));
    if (places.length > 0) return direction === 1 ? places[0]?.from : places.at(-1)?.to;
  }
  return undefined;
}

/** The cell at a position, or the text behind the marks of the line. Null: the line has no marks. */
function textAt(state: EditorState, position: number): (SourceRange & { readonly isCell: boolean }) | null {
  const { line, textFrom } = lineMarksAt(state, position);
  const cells = frameAt(state, position)?.name === 'Table' ? cellsOf(state, line) : [];
  const cell = cells.find(({ between }) => position <= between.to) ?? cells.at(-1);
  if (cell !== undefined) return { from: cell.from, to: cell.to, isCell: true };
  return textFrom === line.from ? null : { from: textFrom, to: line.to, isCell: false };
}

/** In a wrapped line, the first press stops at the wrap. */
const toEdge =
  (isForward: boolean, extend: boolean): Command =>
  (view) => {
    const { main } = view.state.selection;
    const text = textAt(view.state, main.head);
    if (text === null || (isForward && !text.isCell)) return false;
    const wrap = text.isCell ? main.head : clamp(view.moveToLineBoundary(main, false).head, text);
    const head = isForward ? text.to : wrap < main.head ? wrap : text.from;
    // In `|a|b|`, the end of a cell is also the start of the next one.
    const range = extend
      ? EditorSelection.range(main.anchor, head)
      : EditorSelection.cursor(head, text.isCell ? -1 : 1);
    view.dispatch({ selection: EditorSelection.create([range]), userEvent: 'select', scrollIntoView: true });
    return true;
  };

const sideways =
  (isRight: boolean, extend: boolean): Command =>
  (view) =>
    toEdge(isRight === (view.textDirectionAt(view.state.selection.main.head) === Direction.LTR), extend)(view);

export const edgeKeys: readonly KeyBinding[] = [
  { key: 'Home', run: toEdge(false, false), shift: toEdge(false, true) },
  { key: 'End', run: toEdge(true, false), shift: toEdge(true, true) },
  { mac: 'Ctrl-a', run: toEdge(false, false), shift: toEdge(false, true) },
  { mac: 'Ctrl-e', run: toEdge(true, false), shift: toEdge(true, true) },
  { mac: 'Cmd-ArrowLeft', run: sideways(false, false), shift: sideways(false, true) },
  { mac: 'Cmd-ArrowRight', run: sideways(true, false), shift: sideways(true, true) },
];
