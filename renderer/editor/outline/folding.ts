/** Folds the text below headings and items of lists. A fold belongs to one window and never changes the note. */
import { codeFolding, foldedRanges, foldEffect, unfoldAll, unfoldEffect } from '@codemirror/language';
import { EditorSelection, EditorState, Transaction } from '@codemirror/state';
import type { Extension, Line, StateCommand, TransactionSpec } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { headingsOf, rangeAround, rangeBelow, wholeTree, type FoldRange } from './sections.ts';

export const folding: Extension = [
  codeFolding(),
  EditorState.transactionFilter.of(keepCursorBeforeFolds),
  EditorState.transactionExtender.of(openDisturbedFolds),
];

/** Folds the section or the item around the cursor, or unfolds the line of the cursor. */
export const toggleFold: StateCommand = ({ state, dispatch }) => {
  const { head } = state.selection.main;
  const folded = foldAfter(state, state.doc.lineAt(head));
  const range = folded ?? rangeAround(wholeTree(state), state.doc, head);
  if (range === null) return false;
  const change = folded === null ? fold(state, [range]) : { effects: unfoldEffect.of(range) };
  dispatch(state.update(change, { scrollIntoView: true }));
  return true;
};

export function toggleFoldOfLine(view: EditorView, line: Line): void {
  const { state } = view;
  const folded = foldAfter(state, line);
  const range = folded ?? rangeBelow(wholeTree(state), state.doc, line);
  if (range !== null) view.dispatch(folded === null ? fold(state, [range]) : { effects: unfoldEffect.of(range) });
}

/** Unfolds everything. If nothing is folded, folds the text between the headings, so that all headings stay in sight. */
export function toggleAllFolds(view: EditorView): void {
  if (unfoldAll(view)) return;
  const { state } = view;
  const { doc } = state;
  const headings = [...headingsOf(wholeTree(state))];
  const ranges = headings.map(({ to }, index) => {
    const next = headings[index + 1];
    return { from: doc.lineAt(to).to, to: next === undefined ? doc.length : doc.lineAt(next.from).from - 1 };
  });
  const filled = ranges.filter(({ from, to }) => doc.sliceString(from, to).trim() !== '');
  view.dispatch(fold(state, filled), { scrollIntoView: true });
}

/** Returns the fold that begins at the end of a line. */
export function foldAfter(state: EditorState, line: Line): FoldRange | null {
  return foldsTouching(state, line.to, line.to).find(({ from }) => from === line.to) ?? null;
}

function fold(state: EditorState, ranges: readonly FoldRange[]): TransactionSpec {
  const { main } = state.selection;
  const hiding = ranges.find(({ from, to }) => main.to > from && main.from <= to);
  return {
    effects: ranges.map((range) => foldEffect.of(range)),
    ...(hiding && { selection: { anchor: hiding.from } }),
  };
}

function foldsTouching(state: EditorState, start: number, end: number): FoldRange[] {
  const folds: FoldRange[] = [];
  foldedRanges(state).between(start, end, (from, to) => void folds.push({ from, to }));
  return folds;
}

/** Behind the mark of a fold, the cursor seems to be in the heading, but it would write into the last hidden line. */
function keepCursorBeforeFolds(transaction: Transaction): Transaction | readonly TransactionSpec[] {
  const { startState, selection, docChanged } = transaction;
  if (docChanged || selection?.main.empty !== true || !transaction.isUserEvent('select')) return transaction;
  const { head } = selection.main;
  const passed = foldsTouching(startState, head, head).find(({ to }) => to === head);
  if (passed === undefined) return transaction;
  const isStepOver = startState.selection.main.head === passed.from && !transaction.isUserEvent('select.pointer');
  const position = isStepOver && head < startState.doc.length ? head + 1 : passed.from;
  return [transaction, { selection: EditorSelection.cursor(position, -1) }];
}

/**
 * Nobody edits unseen text, and no text stays hidden without its heading. Other people may write within a fold, as long as it
 * still begins and ends with a line.
 */
function openDisturbedFolds(transaction: Transaction): Pick<TransactionSpec, 'effects'> | null {
  const { startState, changes, selection } = transaction;
  if (foldedRanges(startState).size === 0) return null;
  const isRemote = transaction.annotation(Transaction.remote) === true;
  const disturbed: FoldRange[] = [];
  /** Text that is added at the end of a fold would appear behind its mark. */
  const continued: FoldRange[] = [];
  changes.iterChanges((start, end, _from, _to, inserted) => {
    const line = startState.doc.lineAt(end);
    for (const range of foldsTouching(startState, start, line.to)) {
      const { from, to } = range;
      const isInside = start > from && end <= to;
      const isInHeading = start > line.from && end <= from && inserted.lines === 1;
      const isAbove = end === line.from && end < from && inserted.lines > 1;
      if (!isInHeading && !isAbove && !(isRemote && isInside)) disturbed.push(range);
      else if (isInside && end === to) continued.push(range);
    }
  });
  // A hit of a search may end with the fold, and CodeMirror looks only at the head of a selection.
  if (selection !== undefined && changes.empty && !isRemote) {
    const { from: start, to: end } = selection.main;
    disturbed.push(...foldsTouching(startState, start, start).filter(({ from, to }) => start > from && end <= to));
  }
  const moved = ({ from, to }: FoldRange, side: 1 | -1): FoldRange => ({
    from: changes.mapPos(from, 1),
    to: changes.mapPos(to, side),
  });
  return {
    effects: [
      ...[...disturbed, ...continued].map((range) => unfoldEffect.of(moved(range, -1))),
      ...continued
        .filter(({ from }) => !disturbed.some((each) => each.from === from))
        .map((range) => foldEffect.of(moved(range, 1))),
    ],
  };
}
