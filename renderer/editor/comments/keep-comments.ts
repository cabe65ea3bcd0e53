/** Makes editing and cursor movement behave as if comment marks weren't there. */
import { EditorSelection, EditorState, Prec, Transaction, type Extension } from '@codemirror/state';
import { Direction, keymap, type EditorView } from '@codemirror/view';
import { moveOutsideMarks, runAt, runsInLines } from '../../../src/markdown/typing/runs.ts';
import { CommentFreeCopy, editsOf, isCommentFreeCopy } from './comment-free-copy.ts';
import { threadsField } from './threads.ts';

const textEvents = /^(?:input(?:\.type|\.paste|\.drop|\.replace(?:\.all)?)?|delete(?:\.\w+)?|move\.drop)$/;

const aroundMarks = EditorState.transactionFilter.of((transaction) => {
  const { startState: state, docChanged } = transaction;
  if (!docChanged || state.field(threadsField) === null || isCommentFreeCopy(state)) return transaction;
  const event = transaction.annotation(Transaction.userEvent) ?? '';
  const edits = textEvents.test(event) ? editsOf(transaction.changes) : [];
  const first = edits[0];
  const last = edits.at(-1);
  const runs = first && last ? runsInLines(state, { from: first.from, to: last.to }) : [];
  // A command that rewrites a whole region, such as a table, preserves the marks itself.
  const isRewrite = runs.some((run) =>
    edits.some(
      ({ from, to, text }) => from < run.to && run.from < to && text.includes(state.sliceDoc(run.from, run.to)),
    ),
  );
  return runs.length === 0 || isRewrite ? transaction : new CommentFreeCopy(state, runs).repeat(transaction, event);
});

/**
 * At a passage boundary, clicks and arrow keys put the cursor outside the passage. A selection never ends inside a
 * mark.
 */
const cursorOutside = EditorState.transactionFilter.of((transaction) => {
  const { startState: state, selection, docChanged } = transaction;
  if (docChanged || selection === undefined || state.field(threadsField) === null) return transaction;
  const { main } = selection;
  const isPlaced = main.empty && transaction.isUserEvent('select');
  const [anchor = 0, head = 0] = [main.anchor, main.head].map((at) => {
    const isInMark = runAt(state, at)?.marks.some(({ from, to }) => from < at && at < to) === true;
    return isPlaced || isInMark ? moveOutsideMarks(state, at) : at;
  });
  if (anchor === main.anchor && head === main.head) return transaction;
  const range = main.empty
    ? EditorSelection.cursor(head, main.assoc, undefined, main.goalColumn)
    : EditorSelection.range(anchor, head, main.goalColumn);
  return [transaction, { selection: EditorSelection.create([range]) }];
});

/** Moves the cursor past comment marks in the key's direction. Returns false so that the next key handler runs. */
function passMarks(view: EditorView, { key, shiftKey }: { key: string; shiftKey: boolean }): boolean {
  const isArrow = key === 'ArrowLeft' || key === 'ArrowRight';
  if (!isArrow && key !== 'Backspace' && key !== 'Delete') return false;
  const { empty, anchor, head } = view.state.selection.main;
  const run = empty || (isArrow && shiftKey) ? runAt(view.state, head) : undefined;
  if (run === undefined) return false;
  const isForward = isArrow
    ? (key === 'ArrowRight') === (view.textDirectionAt(head) === Direction.LTR)
    : key === 'Delete';
  const edge = isForward ? run.to : run.from;
  if (edge !== head) view.dispatch({ selection: { anchor: empty ? edge : anchor, head: edge } });
  return false;
}

/** Filters with a lower precedence run earlier. */
export const keepComments: Extension = [
  Prec.lowest(aroundMarks),
  Prec.high(cursorOutside),
  Prec.highest(keymap.of([{ any: passMarks }])),
];
