/** Limits on the size of an edit. They apply both to typing and to the suggestions that typing produces. */
import { invertedEffects } from '@codemirror/commands';
import { EditorState, Facet, Prec, StateEffect, Transaction } from '@codemirror/state';
import type { ChangeSet, Extension, Text, TransactionSpec } from '@codemirror/state';

interface SizeLimit {
  allows(changes: ChangeSet, doc: Text): boolean;
  onRefused(): void;
}

/** In UTF-16 code units, as the state machine counts them. */
const longestNote = 1_000_000;

const limits = Facet.define<SizeLimit>();
const tooLong = StateEffect.define();

/** Refuses changes that would make the note too long, and calls `onRefused`. */
export function textLimit(onRefused: () => void): Extension {
  return sizeLimit({ allows: ({ length, newLength }) => newLength <= Math.max(longestNote, length), onRefused });
}

export const sizeLimit = (limit: SizeLimit): Extension => [limits.of(limit), enforcement];

export function exceededLimit(state: EditorState, changes: ChangeSet, doc: Text): SizeLimit | undefined {
  return state.facet(limits).find((limit) => !limit.allows(changes, doc));
}

/**
 * Reports a refused change, and returns the transaction that replaces it. That adds an empty undo step, so that Ctrl+Z
 * after a refused paste doesn't undo the previous edit.
 */
export function refuse(state: EditorState, limit: SizeLimit): TransactionSpec {
  queueMicrotask(() => limit.onRefused());
  // The next key must not replace the selection that the refused text was meant for.
  const selection = { anchor: state.selection.main.to };
  return { selection, effects: tooLong.of(null), annotations: Transaction.userEvent.of('input.refused') };
}

/** Filters with a higher precedence run later, so this one sees the final change. */
const enforcement = Prec.highest([
  EditorState.transactionFilter.of((transaction) => {
    const { docChanged, changes, startState } = transaction;
    if (!docChanged || transaction.annotation(Transaction.remote) === true) return transaction;
    const limit = exceededLimit(startState, changes, startState.doc);
    return limit === undefined ? transaction : refuse(startState, limit);
  }),
  invertedEffects.of(({ effects }) => effects.filter((effect) => effect.is(tooLong))),
]);
