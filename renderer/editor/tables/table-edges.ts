/**
 * Writing above and below a table. Markdown treats the line directly after a table as a row.
 */
import { EditorSelection, EditorState } from '@codemirror/state';
import type { ChangeSpec, Extension } from '@codemirror/state';
import type { Command, EditorView } from '@codemirror/view';
import type { SyntaxNode } from '@lezer/common';
import { blankLineOf, isBlankOrEmptyQuote, lineMarksAt } from '../../../src/markdown/typing/line-marks.ts';
import { cellAt, tableOf } from '../../../src/markdown/typing/table-cells.ts';

export function moveTo(view: EditorView, position: number): boolean {
  // In `|a|b|`, the end of a cell is also the start of the next one.
  view.dispatch({ selection: EditorSelection.create([EditorSelection.cursor(position, -1)]), scrollIntoView: true });
  return true;
}

/** Starts a paragraph below a table. `from` is the end of the last row to keep. */
export function insertParagraphBelow(view: EditorView, table: SyntaxNode, from?: number): boolean {
  if (view.state.readOnly) return false;
  const { to } = view.state.doc.lineAt(table.to);
  const start = from ?? to;
  view.dispatch({
    changes: { from: start, to, insert: '\n\n' },
    selection: { anchor: start + 2 },
    scrollIntoView: true,
    userEvent: 'input.table',
  });
  return true;
}

/** Begins a paragraph above a table at the start of the text. */
export function insertParagraphAbove(view: EditorView): boolean {
  if (view.state.readOnly) return false;
  view.dispatch({
    changes: { from: 0, insert: '\n\n' },
    selection: { anchor: 0 },
    scrollIntoView: true,
    userEvent: 'input.table',
  });
  return true;
}

/** Backspace must not join the text below to the table. */
export const backspaceIntoTable: Command = (view) => {
  const { state } = view;
  const { doc, selection, readOnly } = state;
  const { line, textFrom, marker, heading } = lineMarksAt(state, selection.main.head);
  const isAtStart = selection.main.empty && selection.main.head === textFrom && marker + heading === '';
  if (readOnly || !isAtStart || line.number === 1 || tableOf(state, line) !== null) return false;
  const before = doc.line(line.number - 1);
  const isApart = isBlankOrEmptyQuote(before);
  const place = cellAt(state, isApart ? Math.max(0, before.from - 1) : before.to);
  if (place === null || (isApart && isBlankOrEmptyQuote(line))) return false;
  const changes = isBlankOrEmptyQuote(line) ? { from: before.to, to: line.to } : [];
  view.dispatch({ changes, selection: { anchor: place.cell.to }, scrollIntoView: true, userEvent: 'delete' });
  return true;
};

/** Adds the blank line between a table and text that is written directly after it. */
export const separateTextFromTable: Extension = EditorState.transactionFilter.of((transaction) => {
  const { startState: state, changes, docChanged } = transaction;
  if (!docChanged || !transaction.isUserEvent('input')) return transaction;
  const blankLines: ChangeSpec[] = [];
  changes.iterChanges((from, _to, at, _end, inserted) => {
    const line = state.doc.lineAt(from);
    // A leading pipe means that the user is typing a new row.
    if (line.number === 1 || !isBlankOrEmptyQuote(line) || !/^[^\s|]/.test(inserted.sliceString(0, 1))) return;
    if (tableOf(state, state.doc.line(line.number - 1)) === null) return;
    blankLines.push({ from: at - (from - line.from), insert: `${blankLineOf(lineMarksAt(state, from))}\n` });
  });
  return blankLines.length === 0 ? transaction : [transaction, { changes: blankLines, sequential: true }];
});
