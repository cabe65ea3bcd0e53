/** Collaborative undo, which avoids duplicating text that someone else has already restored. */
import { redo, redoDepth, undo, undoDepth } from '@codemirror/commands';
import { StateField, Transaction, type StateCommand } from '@codemirror/state';
import type { TextRange } from '../../src/notes/text/text-range.ts';
import { insertionsIn, isSameRestoredText, mapInsertions, findDuplicateRange } from '../../src/text/restored-text.ts';
import type { TrackedInsertion } from '../../src/text/restored-text.ts';
import { withoutClosedThreads } from './suggesting/decided-threads.ts';
import { acrossHistories } from './suggesting/mode-commands.ts';

const maxInsertions = 100;

/** The longest remote insertions, mapped to their current positions. */
export const remoteInsertions = StateField.define<readonly TrackedInsertion[]>({
  create: () => [],
  update(insertions, transaction) {
    if (!transaction.docChanged) return insertions;
    const mapped = mapInsertions(insertions, transaction.changes);
    if (transaction.annotation(Transaction.remote) !== true) return mapped;
    const all = [...insertionsIn(transaction.changes), ...mapped];
    return all.sort((a, b) => b.text.length - a.text.length).slice(0, maxInsertions);
  },
});

/** The step is consumed even if nothing remains of it, so one keypress never unexpectedly undoes an earlier step. */
const undoWithoutCopies: StateCommand = ({ state, dispatch }) =>
  undo({
    state,
    dispatch(undone) {
      dispatch(undone);
      const changes = insertionsIn(undone.changes).flatMap((own) => surplusOf(own, undone) ?? []);
      if (changes.length === 0) return;
      dispatch(undone.state.update({ changes, annotations: Transaction.addToHistory.of(false), filter: false }));
    },
  });

export const undoOnce = acrossHistories(withoutClosedThreads(undoWithoutCopies), undoDepth);
export const redoOnce = acrossHistories(withoutClosedThreads(redo), redoDepth);

function surplusOf(own: TrackedInsertion, { state }: Transaction): TextRange | null {
  for (const other of state.field(remoteInsertions, false) ?? []) {
    if (!isSameRestoredText(own.text, other.text)) continue;
    // The members may also delete a duplicate, so we must pick the same copy as they do.
    const copy = findDuplicateRange(state.doc, own, other);
    if (copy !== null) return copy;
    // Someone has already edited the other copy. The two may be separated by a line break.
    if (other.from <= own.to + 1 && own.from <= other.to + 1) return { from: own.from, to: own.to };
  }
  return null;
}
