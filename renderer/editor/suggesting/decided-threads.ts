/** Undoing a rewording inserts the earlier wording. That must not bring back a thread that someone else has closed since. */
import { StateField, Transaction, type EditorState, type StateCommand } from '@codemirror/state';
import { marksOfPlace, type CommentThread } from '../../../src/text/comment-threads.ts';
import { threadRemovals, type TextChange } from '../../../src/text/removed-threads.ts';
import { sharedChangesOf, sharedTextOf } from './mode-state.ts';
import { replaceHistory } from './shared-history.ts';

/** The keys of the threads that were last removed by someone else. */
export const closedByOthers = StateField.define<readonly string[]>({
  create: () => [],
  update(keys, transaction) {
    const isOwn =
      transaction.annotation(Transaction.remote) !== true || transaction.annotation(Transaction.addToHistory) !== false;
    if (isOwn && keys.length === 0) return keys;
    const before = sharedTextOf(transaction.startState);
    const changes = sharedChangesOf(transaction);
    const closed = removedThreads({ before, after: sharedTextOf(transaction.state), changes }).map(({ key }) => key);
    if (closed.length === 0) return keys;
    return isOwn ? keys.filter((key) => !closed.includes(key)) : [...keys, ...closed];
  },
});

/** Makes undo or redo leave out the marks of those threads. */
export function withoutClosedThreads(command: StateCommand): StateCommand {
  return ({ state, dispatch }) => {
    const steps: Transaction[] = [];
    const hasRun = command({ state, dispatch: (step) => steps.push(step) });
    for (const step of cleanedUp(state, steps)) dispatch(step);
    return hasRun;
  };
}

function cleanedUp(state: EditorState, steps: readonly Transaction[]): readonly Transaction[] {
  const closed = state.field(closedByOthers, false) ?? [];
  if (closed.length === 0) return steps;
  const result = steps.at(-1)?.state ?? state;
  const changes = steps.reduce((all, step) => all.compose(step.changes), state.changes());
  const revivedMarks = removedThreads({ before: result.doc, after: state.doc, changes: changes.invertedDesc })
    .filter(({ key }) => closed.includes(key))
    .flatMap(({ places }) => places.flatMap(marksOfPlace));
  if (revivedMarks.length === 0) return steps;

  const untracked = { annotations: Transaction.addToHistory.of(false), filter: false };
  const removal = result.update({ changes: revivedMarks, ...untracked });
  // Sent as separate edits, the step would reopen the thread and the removal would overwrite its outcome.
  const combined = state.update({
    changes: changes.compose(removal.changes),
    selection: removal.newSelection,
    userEvent: steps[0]?.annotation(Transaction.userEvent) ?? 'undo',
    ...untracked,
  });
  return [combined, combined.state.update({ effects: replaceHistory(removal.state) })];
}

const removedThreads = (change: TextChange): CommentThread[] =>
  threadRemovals(change, 'edit').flatMap(({ thread, isPartial }) => (isPartial ? [] : thread));
