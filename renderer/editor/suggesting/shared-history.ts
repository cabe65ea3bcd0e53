/**
 * The undo history of the shared text, which is set aside while suggesting. Held text gets a temporary history of its own, so that no
 * later undo can send it. In this history, each suggestion is one step.
 */
import { history, historyField, isolateHistory, undo, undoDepth } from '@codemirror/commands';
import { Compartment, EditorState, Prec, Transaction } from '@codemirror/state';
import type { ChangeSet, Extension, StateEffect, TransactionSpec } from '@codemirror/state';
import type { Publication } from './held-text.ts';

export interface SharedHistory {
  /** An editor with nothing but the shared text and its history. */
  readonly steps: EditorState;
  /** The same, as if nothing had been published. It takes over if the user undoes all of their typing. */
  readonly earlierSteps: EditorState;
  /** The changes from the text of `steps` to that of `earlierSteps`. */
  readonly withdrawal: ChangeSet;
  /** The threads of the last publication. */
  readonly threads: readonly string[];
}

const slot = new Compartment();

/** Takes precedence over the history that a packed editor starts with. */
export const replaceableHistory: Extension = Prec.highest(slot.of([]));

/** Gives an editor the history of `source`, or an empty one. */
export const replaceHistory = (source = EditorState.create({ extensions: history() })): StateEffect<unknown> =>
  slot.reconfigure(historyOf(source));

function historyOf(state: EditorState): Extension {
  const value = state.field(historyField);
  return historyField.init(() => value);
}

export function stashHistory(state: EditorState): SharedHistory {
  const extensions = [historyOf(state), history({ minDepth: undoDepth(state) + 1_000 })];
  const steps = EditorState.create({ doc: state.doc, extensions });
  return { steps, earlierSteps: steps, withdrawal: steps.changes(), threads: [] };
}

export function withIncoming(aside: SharedHistory, changes: ChangeSet, isUndoable: boolean): SharedHistory {
  const apply = (state: EditorState, edit: ChangeSet): EditorState =>
    isUndoable ? withStep(state, edit) : state.update(untracked(edit)).state;
  return {
    steps: apply(aside.steps, changes),
    earlierSteps: apply(aside.earlierSteps, changes.map(aside.withdrawal)),
    withdrawal: aside.withdrawal.map(changes, true),
    threads: isUndoable ? [] : aside.threads,
  };
}

export function withPublication(aside: SharedHistory, { marks, threads }: Publication): SharedHistory {
  if (marks.empty) return aside;
  const rewordsLast = threads.some((key) => aside.threads.includes(key));
  return {
    // CodeMirror always joins this event to the previous step.
    steps: rewordsLast
      ? aside.steps.update({ changes: marks, userEvent: 'input.type.compose' }).state
      : withStep(aside.steps, marks),
    earlierSteps: aside.earlierSteps,
    withdrawal: marks.invert(aside.steps.doc).compose(aside.withdrawal),
    threads,
  };
}

/** Drops the steps of the publications, but only if they cancel out. Otherwise no step would remove their marks. */
export function withoutPublicationSteps({ steps, earlierSteps }: SharedHistory): EditorState {
  return earlierSteps.doc.eq(steps.doc) ? earlierSteps : steps;
}

/** Returns the same text, with `changes` as the next step to redo. */
export function withRedoStep(state: EditorState, changes: ChangeSet): EditorState {
  let result = state;
  if (!changes.empty) undo({ state: withStep(state, changes), dispatch: (undone) => (result = undone.state) });
  return result;
}

const untracked = (changes: ChangeSet): TransactionSpec => ({
  changes,
  annotations: Transaction.addToHistory.of(false),
});

/** Undo restores the selection from before its step, so the cursor first moves to the change. */
function withStep(state: EditorState, changes: ChangeSet): EditorState {
  let anchor = 0;
  changes.iterChangedRanges((_from, to) => (anchor = to));
  return state.update({ selection: { anchor } }).state.update({ changes, annotations: isolateHistory.of('full') })
    .state;
}
