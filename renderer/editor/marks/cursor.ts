/** Keeps the cursor out of folds, list and quote marks, and table pipes. */
import { unfoldEffect } from '@codemirror/language';
import { EditorSelection, EditorState, Transaction } from '@codemirror/state';
import type { Extension, Line, SelectionRange } from '@codemirror/state';
import { Direction } from '@codemirror/view';
import type { Command, EditorView, KeyBinding } from '@codemirror/view';
import { VisibleText } from '../../../src/markdown/visible-text.ts';
import { parsedNoteOf } from '../../../src/markdown/typing/syntax.ts';
import { frameAt, editableRangesOf } from '../../../src/markdown/typing/frames.ts';
import { lineMarksAt } from '../../../src/markdown/typing/line-marks.ts';
import { clamp } from '../../../src/markdown/typing/nodes.ts';
import { cellsOf } from '../../../src/markdown/typing/table-cells.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { foldAfter, foldContaining, visiblePosition } from './folds.ts';

/**
 * Returns the valid cursor ranges in a line. They include a heading's `#` marks, which are visible and editable at the
 * cursor.
 */
function placesIn(state: EditorState, line: Line): TextRange[] {
  const frame = frameAt(state, line.from);
  if (frame?.name === 'Table') return editableRangesOf(state, frame, line);
  const { textFrom, heading } = lineMarksAt(state, line.from);
  return [{ from: textFrom - heading.length, to: line.to }];
}

/**
 * Moves a cursor that lands inside marks to the adjacent text.
 *
 *     'a⏎- ‸b' ArrowLeft → 'a‸⏎- b'
 *     '| a‸ | b |⏎|-|-|' ArrowRight → '| a | ‸b |⏎|-|-|'
 */
const outsideOfMarks = EditorState.transactionFilter.of((transaction) => {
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

/**
 * The position after a fold's `…` looks like part of the heading, but is in the last hidden line. Selections therefore stop
 * before the `…`, and only a further step crosses the fold. A search match opens its fold instead.
 *
 *     '- a‸⏎  - b⏎- c' Fold ArrowRight → '- a⏎  - b⏎- ‸c'
 *     '- a‸⏎  - b⏎- c' Fold ArrowRight ArrowLeft → '- a‸⏎  - b⏎- c'
 */
const outsideOfFolds = EditorState.transactionFilter.of((transaction) => {
  const { startState: state, selection, docChanged } = transaction;
  const isMove = transaction.isUserEvent('select') && !transaction.isUserEvent('select.search');
  if (docChanged || selection === undefined || !isMove) return transaction;
  const { main } = selection;
  const head = headOutsideOfFolds(state, main, transaction.isUserEvent('select.pointer'));
  const anchor = main.empty ? head : anchorOutsideOfFolds(state, main);
  if (anchor === main.anchor && head === main.head) return transaction;
  const side = head < main.head ? -1 : 1;
  const range =
    anchor === head
      ? EditorSelection.cursor(head, side, undefined, main.goalColumn)
      : EditorSelection.range(anchor, head, main.goalColumn);
  return {
    selection: EditorSelection.create([range]),
    // CodeMirror runs extenders on each filter's result, so the uncorrected position may have added an unfold effect.
    effects: transaction.effects.filter((effect) => !effect.is(unfoldEffect)),
    userEvent: transaction.annotation(Transaction.userEvent) ?? 'select',
    scrollIntoView: transaction.scrollIntoView,
  };
});

/** An arrow from the start of a fold crosses the fold. Any other move into a fold stops at its start. */
function headOutsideOfFolds(state: EditorState, { anchor, head, empty }: SelectionRange, isClick: boolean): number {
  const { doc } = state;
  const fold = foldContaining(state, head);
  if (fold === null) return head;
  const isStep = !isClick && state.selection.main.head === fold.from;
  if (fold.to < doc.length) {
    if (!isStep) return fold.from;
    return empty ? (edgeOf(state, doc.lineAt(fold.to), 1) ?? fold.from) : fold.to + 1;
  }
  // No line follows this fold, so a selection must end after it in order to include it.
  const isToEnd = head === fold.to && (!isClick || anchor < doc.lineAt(fold.from).from);
  return !empty && (isStep || isToEnd) ? fold.to : fold.from;
}

function anchorOutsideOfFolds(state: EditorState, { anchor, head }: SelectionRange): number {
  const fold = foldContaining(state, anchor);
  if (fold === null) return anchor;
  return head > fold.to ? fold.to + 1 : fold.from;
}

/** Transaction filters run in reverse order. */
export const cursorInText: Extension = [outsideOfFolds, outsideOfMarks];

/** A stretch of marks in a line, bounded by the end of the preceding text and the start of the following text. */
interface Gap {
  readonly before: number | undefined;
  readonly after: number | undefined;
}

/** Returns null if the position is in editable text. */
function gapAround(state: EditorState, position: number): Gap | null {
  const places = placesIn(state, state.doc.lineAt(position));
  if (places.some(({ from, to }) => from <= position && position <= to)) return null;
  return {
    before: places.filter(({ to }) => to < position).at(-1)?.to,
    after: places.find(({ from }) => from > position)?.from,
  };
}

/** A click snaps to the nearer side. An arrow key from one side crosses the gap, possibly onto another line. */
function placeOutside(state: EditorState, { before, after }: Gap, head: number, isClick: boolean): number | undefined {
  const { head: previous, empty } = state.selection.main;
  const isAfterNearer = before === undefined || (after !== undefined && after - head < head - before);
  const nearest = isAfterNearer ? after : before;
  const isLeaving = empty && !isClick && (previous === before || previous === after);
  if (!isLeaving && nearest !== undefined) return nearest;
  const line = state.doc.lineAt(head);
  return head > previous ? (after ?? edgeOf(state, line, 1)) : (before ?? edgeOf(state, line, -1));
}

/** Returns the nearest valid cursor position in the lines below or above. */
function edgeOf(state: EditorState, line: Line, direction: 1 | -1): number | undefined {
  for (let number = line.number + direction; number >= 1 && number <= state.doc.lines; number += direction) {
    const places = placesIn(state, state.doc.line(number));
    if (places.length > 0) return direction === 1 ? places[0]?.from : places.at(-1)?.to;
  }
  return undefined;
}

/** Returns the cell at a position or the text after the line's marks, or null if the line has no marks. */
function textAt(state: EditorState, position: number): (TextRange & { readonly isCell: boolean }) | null {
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
 *     '# a‸⏎b⏎# c' Fold End → '# a‸⏎b⏎# c'
 *     '# ‸a⏎b' Fold Shift-End → '# ‸a‸⏎b'
 */
const toEdge =
  (isForward: boolean, extend: boolean): Command =>
  (view) => {
    const { main } = view.state.selection;
    const edge = isForward ? endOfText(view) : startOfText(view);
    if (edge === null) return false;
    const range = extend ? EditorSelection.range(main.anchor, edge.head) : edge;
    view.dispatch({ selection: EditorSelection.create([range]), userEvent: 'select', scrollIntoView: true });
    return true;
  };

/** In `|a|b|`, the end of one cell is also the start of the next, so a cursor in a cell associates to the left. */
function startOfText(view: EditorView): SelectionRange | null {
  const { main } = view.state.selection;
  const text = textAt(view.state, main.head);
  const edge = edgeBeyondMarks(view, false);
  if (text === null) return edge;
  if (text.isCell) return EditorSelection.cursor(text.from, -1);
  const wrap = clamp((edge ?? view.moveToLineBoundary(main, false)).head, text);
  return EditorSelection.cursor(wrap < main.head ? wrap : text.from, 1);
}

function endOfText(view: EditorView): SelectionRange | null {
  const { state } = view;
  const { main } = state.selection;
  const text = textAt(state, main.head);
  if (text?.isCell === true) return EditorSelection.cursor(text.to, -1);
  const fold = foldAfter(state, state.doc.lineAt(main.head));
  const edge = edgeBeyondMarks(view, true);
  if (fold === null) return edge;
  const wrap = visiblePosition(state, (edge ?? view.moveToLineBoundary(main, true)).head);
  return EditorSelection.cursor(wrap > main.head ? wrap : fold.from, -1);
}

/**
 * CodeMirror finds a visual line's edge by coordinates, so it stops short of hidden marks such as a link's `]]`.
 * Returns the position beyond them, or null if there are none.
 */
function edgeBeyondMarks(view: EditorView, isForward: boolean): SelectionRange | null {
  const { state } = view;
  const line = state.doc.lineAt(state.selection.main.head);
  const stop = clamp(view.moveToLineBoundary(state.selection.main, isForward).head, line);
  const note = parsedNoteOf(state);
  let edge = stop;
  for (let node = note.tree.resolveInner(stop); node.parent !== null && !node.type.is('Block'); node = node.parent) {
    const rest = isForward ? { from: stop, to: node.to } : { from: node.from, to: stop };
    if (new VisibleText(note, node).textOf(rest) === '') edge = clamp(isForward ? node.to : node.from, line);
  }
  return edge === stop ? null : EditorSelection.cursor(edge, isForward ? -1 : 1);
}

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
