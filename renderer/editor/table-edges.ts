/**
 * Writing above and below a table. Markdown makes a row of the line directly behind a table, and a further column of the text behind the
 * last bar of a row.
 */
import { EditorSelection, EditorState } from '@codemirror/state';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { Command } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { cellAt, tableAt } from './table-cells.ts';

export function moveTo(view: EditorView, position: number): boolean {
  // In `|a|b|`, the end of a cell is also the start of the next one.
  view.dispatch({ selection: EditorSelection.create([EditorSelection.cursor(position, -1)]), scrollIntoView: true });
  return true;
}

/** Begins a paragraph below a table. `from`: the end of the last row that stays. */
export function writeBelow(view: EditorView, table: SyntaxNode, from?: number): boolean {
  if (view.state.readOnly) return false;
  const { to } = view.state.doc.lineAt(table.to);
  const start = from ?? to;
  view.dispatch({
    changes: { from: start, to, insert: '\n\n' },
    selection: { anchor: start + 2 },
    scrollIntoView: true,
    userEvent: 'input',
  });
  return true;
}

/** Begins a paragraph above a table at the start of the text. */
export function writeAbove(view: EditorView): boolean {
  if (view.state.readOnly) return false;
  view.dispatch({
    changes: { from: 0, insert: '\n\n' },
    selection: { anchor: 0 },
    scrollIntoView: true,
    userEvent: 'input',
  });
  return true;
}

/** Backspace must not join the text below to the table. */
export const backToTable: Command = (view) => {
  const { doc, selection, readOnly } = view.state;
  const line = doc.lineAt(selection.main.head);
  if (readOnly || !selection.main.empty || selection.main.head !== line.from || line.number === 1) return false;
  const before = doc.line(line.number - 1);
  const isApart = before.text.trim() === '';
  const place = cellAt(view.state, isApart ? Math.max(0, before.from - 1) : before.to);
  const isEmpty = line.text.trim() === '';
  if (place === null || (isApart && isEmpty)) return false;
  const changes = isEmpty ? { from: before.to, to: line.to } : [];
  view.dispatch({ changes, selection: { anchor: place.cell.to }, scrollIntoView: true, userEvent: 'delete' });
  return true;
};

/** True in an empty line directly behind a table. */
function isBehindTable(state: EditorState, position: number): boolean {
  const { text, from, number } = state.doc.lineAt(position);
  return number > 1 && text.trim() === '' && tableAt(state, from - 1, -1) !== null;
}

/** Adds the blank line between a table and text that is written directly behind it. */
const separateText = EditorState.transactionFilter.of((transaction) => {
  const { startState, changes, docChanged } = transaction;
  if (!docChanged || !transaction.isUserEvent('input')) return transaction;
  const starts: number[] = [];
  changes.iterChanges((from, _to, at, _end, inserted) => {
    // With a bar, somebody writes a row.
    if (/^[^\s|]/.test(inserted.sliceString(0, 1)) && isBehindTable(startState, from)) starts.push(at);
  });
  return [transaction, { changes: starts.map((from) => ({ from, insert: '\n' })), sequential: true }];
});

/** An input method would lose its word if the line moved later. */
const separateComposedText = EditorView.domEventHandlers({
  compositionstart(_event, view) {
    const { head } = view.state.selection.main;
    if (!view.state.readOnly && isBehindTable(view.state, head)) {
      view.dispatch({ changes: { from: head, insert: '\n' }, selection: { anchor: head + 1 }, userEvent: 'input' });
    }
  },
});

/** Keeps the cursor between the first and the last bar of a row. */
const stayInColumns = EditorState.transactionFilter.of((transaction) => {
  const { startState, selection, docChanged } = transaction;
  if (docChanged || selection === undefined || selection.ranges.length > 1 || !selection.main.empty) return transaction;
  const { head } = selection.main;
  const line = startState.doc.lineAt(head);
  const isBefore = head - line.from < (/^\s*\|/.exec(line.text)?.[0].length ?? 0);
  const isBehind = /\|\s*$/.test(line.text) && head - line.from > line.text.lastIndexOf('|');
  const place = isBefore || isBehind ? cellAt(startState, head) : null;
  if (place === null) return transaction;
  const { rows, row, cell } = place;
  const nearest = isBefore ? cell.from : cell.to;
  // The cursor was there already, so an arrow key moves it to another row.
  const isLeaving = startState.selection.main.head === nearest && !transaction.isUserEvent('select.pointer');
  const next = isBefore ? (rows[row - 1]?.at(-1)?.to ?? line.from - 1) : (rows[row + 1]?.[0]?.from ?? line.to + 1);
  const anchor = isLeaving && next >= 0 && next <= startState.doc.length ? next : nearest;
  return [transaction, { selection: { anchor }, sequential: true }];
});

export const tableEdges: Extension = [separateText, separateComposedText, stayInColumns];
