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

/** Returns the ranges of a line in which the cursor may be. The level of a heading is visible at the cursor, and can be edited. */
function placesIn(state: EditorState, line: Line): SourceRange[] {
  const frame = frameAt(state, line.from);
  if (frame?.name === 'Table') return textsOfLine(state, frame, line);
  const { textFrom, heading } = lineMarksAt(state, line.from);
  return [{ from: textFrom - heading.length, to: line.to }];
}

/**
 * Moves a cursor that has arrived within marks to a text.
 *
 *     'a⏎- ‸b' ArrowLeft → 'a‸⏎- b'
 *     '| a‸ | b |⏎|-|-|' ArrowRight → '| a | ‸b |⏎|-|-|'
 */
export const cursorInText: Extension = EditorState.transactionFilter.of((transaction) => {
  const { startState: state, selection, docChanged } = transaction;
  if (docChanged || selection === undefined || !selection.main.empty || !transaction.isUserEvent('select'))
    return transaction;
  const { head, goalColumn } = selection.main;
  const gap = gapAround(state, head);
  if (gap === null) return transaction;
  const anchor = placeOutside(state, gap, head, transaction.isUserEvent('select.pointer'));
  const side = anchor === gap.before ? -1 : 1;
  const cursor = EditorSelection.cursor(anchor ?? state.selection.main.head, side, undefined, goalColumn);
  return [transaction, { selection: EditorSelection.create([cursor]) }];
});

/** The marks between two texts of a line: the end of the text before them, and the start of the text after them. */
interface Gap {
  readonly before: number | undefined;
  readonly after: number | undefined;
}

/** Returns null if the position is in a text. */
function gapAround(state: EditorState, position: number): Gap | null {
  const places = placesIn(state, state.doc.lineAt(position));
  if (places.some(({ from, to }) => from <= position && position <= to)) return null;
  return {
    before: places.filter(({ to }) => to < position).at(-1)?.to,
    after: places.find(({ from }) => from > position)?.from,
  };
}

/** A click goes to the nearer text. An arrow key from the edge of a text passes the gap, also into another line. */
function placeOutside(state: EditorState, { before, after }: Gap, head: number, isClick: boolean): number | undefined {
  const { head: previous, empty } = state.selection.main;
  const isAfterNearer = before === undefined || (after !== undefined && after - head < head - before);
  const nearest = isAfterNearer ? after : before;
  const isLeaving = empty && !isClick && (previous === before || previous === after);
  if (!isLeaving && nearest !== undefined) return nearest;
  const line = state.doc.lineAt(head);
  return head > previous ? (after ?? edgeOf(state, line, 1)) : (before ?? edgeOf(state, line, -1));
}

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

/**
 * Home and End stop at the edge of the text or the cell. In a wrapped line, the first press stops at the wrap.
 *
 *     '- [ ] a‸' Home → '- [ ] ‸a'
 *     '| ‸ab | c |⏎|-|-|' End → '| ab‸ | c |⏎|-|-|'
 */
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
