/** Folding for headings and list items. Folds are local to a window, and never change the note. */
import { codeFolding, foldedRanges, foldEffect, unfoldAll, unfoldEffect } from '@codemirror/language';
import { EditorState, Prec, Transaction } from '@codemirror/state';
import type { Extension, Line, StateCommand, StateEffect, TransactionSpec } from '@codemirror/state';
import { keymap, type EditorView } from '@codemirror/view';
import { lineMarksAt } from '../../../src/markdown/typing/line-marks.ts';
import { contains } from '../../../src/markdown/typing/nodes.ts';
import type { TextRange } from '../../../src/notes/text/text-range.ts';
import { foldAfter, foldsTouching } from '../marks/folds.ts';
import { movedFoldStart, revealFold } from '../marks/hidden-text.ts';
import { fullSyntaxTree } from '../syntax/full-syntax-tree.ts';
import { sectionKeys } from './move-sections.ts';
import { headingsOf, foldableRangeAround, foldableRangeBelow } from './sections.ts';

export const folding: Extension = [
  codeFolding(),
  Prec.high(keymap.of(sectionKeys)),
  EditorState.transactionExtender.of(openDisturbedFolds),
];

/** Folds the section or item that contains the cursor, or unfolds the current line. */
export const toggleFold: StateCommand = ({ state, dispatch }) => {
  const { head } = state.selection.main;
  const folded = foldAfter(state, state.doc.lineAt(head));
  const range = folded ?? foldableRangeAround(fullSyntaxTree(state), state.doc, head);
  if (range === null) return false;
  const change = folded === null ? fold(state, [range]) : { effects: unfoldEffect.of(range) };
  dispatch(state.update(change, { scrollIntoView: true }));
  return true;
};

export function toggleFoldOfLine(view: EditorView, line: Line): void {
  const { state } = view;
  const folded = foldAfter(state, line);
  const range = folded ?? foldableRangeBelow(fullSyntaxTree(state), state.doc, line);
  if (range !== null) view.dispatch(folded === null ? fold(state, [range]) : { effects: unfoldEffect.of(range) });
}

/** Unfolds everything. If nothing is folded, folds the text between headings, leaving every heading visible. */
export function toggleAllFolds(view: EditorView): void {
  if (unfoldAll(view)) return;
  const { state } = view;
  const { doc } = state;
  const headings = [...headingsOf(fullSyntaxTree(state))];
  const ranges = headings.map(({ to }, index) => {
    const next = headings[index + 1];
    return { from: doc.lineAt(to).to, to: next === undefined ? doc.length : doc.lineAt(next.from).from - 1 };
  });
  const filled = ranges.filter(({ from, to }) => doc.sliceString(from, to).trim() !== '');
  view.dispatch(fold(state, filled), { scrollIntoView: true });
}

function fold(state: EditorState, ranges: readonly TextRange[]): TransactionSpec {
  const { main } = state.selection;
  const hiding = ranges.find(({ from, to }) => main.to > from && main.from <= to);
  return {
    effects: ranges.map(closing),
    ...(hiding && { selection: { anchor: hiding.from } }),
  };
}

/**
 * Opens folds as needed, so that the user never edits hidden text and no fold outlives its heading. A fold stays closed
 * for remote edits that leave it on line boundaries, and when it is indented or moved along with its first line.
 */
function openDisturbedFolds(transaction: Transaction): Pick<TransactionSpec, 'effects'> | null {
  const { startState: state, changes } = transaction;
  if (foldedRanges(state).size === 0) return null;
  const { disturbed, continued } = changedFolds(transaction);
  const mapped = ({ from, to }: TextRange, side: 1 | -1): TextRange => ({
    from: changes.mapPos(from, 1),
    to: changes.mapPos(to, side),
  });
  const opened = [...disturbed, ...continued, ...requestedFolds(transaction)].map((range) => mapped(range, -1));
  const closed = [
    ...continued.filter(({ from }) => !disturbed.some((each) => each.from === from)).map((range) => mapped(range, 1)),
    ...(transaction.isUserEvent('move.line') ? disturbed.flatMap((range) => movedFold(transaction, range) ?? []) : []),
  ];
  const distinct = new Map(closed.map((range) => [range.from, range]));
  // CodeMirror runs extenders on each filter's result, so we may have added these effects already.
  for (const effect of transaction.effects) if (effect.is(foldEffect)) distinct.delete(effect.value.from);
  return { effects: [...opened.map((each) => unfoldEffect.of(each)), ...Array.from(distinct.values(), closing)] };
}

const closing = (range: TextRange): StateEffect<TextRange> => foldEffect.of(range);

/** A fold is `continued` if a remote edit appended text to it, which would otherwise appear after its `…`. */
function changedFolds(transaction: Transaction): Record<'disturbed' | 'continued', TextRange[]> {
  const { startState: state, changes } = transaction;
  const isRemote = transaction.annotation(Transaction.remote) === true;
  const isIndent = transaction.isUserEvent('input.indent');
  const disturbed: TextRange[] = [];
  const continued: TextRange[] = [];
  changes.iterChanges((start, end, _from, _to, inserted) => {
    const line = state.doc.lineAt(end);
    for (const range of foldsTouching(state, { from: start, to: line.to })) {
      const { from, to } = range;
      const isInside = start > from && end <= to;
      const isInHeading = start > line.from && end <= from && inserted.lines === 1;
      const isAbove = end === line.from && end < from && inserted.lines > 1;
      const followsItem = isIndent && start !== from && end < to && foldsItem(state, range);
      if (!isInHeading && !isAbove && !followsItem && !(isRemote && isInside)) disturbed.push(range);
      else if (isInside && end === to) continued.push(range);
    }
  });
  return { disturbed, continued };
}

/**
 * Returns the folds that blocked a keystroke, and those that hide one end of a programmatic selection, such as a search
 * match.
 */
function requestedFolds(transaction: Transaction): TextRange[] {
  const { startState: state, effects, selection, docChanged } = transaction;
  const revealed = effects.flatMap((effect) =>
    effect.is(revealFold) ? (foldAfter(state, state.doc.line(effect.value)) ?? []) : [],
  );
  if (selection === undefined || docChanged || transaction.annotation(Transaction.remote) === true) return revealed;
  const { main } = selection;
  return [...revealed, ...foldsTouching(state, main).filter((range) => hidesEndOf(range, main))];
}

const hidesEndOf = (range: TextRange, selection: TextRange): boolean =>
  selection.to > range.from && selection.from <= range.to && !contains(selection, range);

/**
 * Returns a moved fold's new range, including any blank lines after a section, or null if the selection would end
 * inside it.
 */
function movedFold(transaction: Transaction, range: TextRange): TextRange | null {
  const { startState: state, newDoc: doc } = transaction;
  const from = movedFoldStart(transaction, range);
  if (from === null) return null;
  let last = doc.lineAt(from + state.sliceDoc(range.from, range.to).trimEnd().length);
  const isSection = !foldsItem(state, range);
  while (isSection && last.number < doc.lines && doc.line(last.number + 1).length === 0)
    last = doc.line(last.number + 1);
  const moved = { from, to: last.to };
  return hidesEndOf(moved, transaction.newSelection.main) ? null : moved;
}

const foldsItem = (state: EditorState, { from }: TextRange): boolean => lineMarksAt(state, from).marker !== '';
