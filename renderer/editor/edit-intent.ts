/** Tells the member why an edit adds or removes comments, because the text alone cannot tell a decision from a deletion or an undo. */
import { invertedEffects } from '@codemirror/commands';
import { StateEffect, type Extension, type Transaction } from '@codemirror/state';
import { deletesComments, type EditIntent } from '../../src/text/removed-threads.ts';

const originalIntent = StateEffect.define<EditIntent>();

/** Returns null if the transaction neither adds nor removes a comment. */
export function intentOf(transaction: Transaction): EditIntent | null {
  const intent = originalIntentOf(transaction);
  return intent !== null && transaction.isUserEvent('undo') ? 'undo' : intent;
}

/** Stores the intent of each step in the undo history, so that redo repeats it. */
export const intentsInHistory: Extension = invertedEffects.of((transaction) => {
  const intent = originalIntentOf(transaction);
  return intent === null ? [] : [originalIntent.of(intent)];
});

function originalIntentOf(transaction: Transaction): EditIntent | null {
  const { changes, startState, newDoc, effects } = transaction;
  if (!deletesComments(changes, startState.doc) && !deletesComments(changes.invertedDesc, newDoc)) return null;
  for (const effect of effects) if (effect.is(originalIntent)) return effect.value;
  if (transaction.isUserEvent('comment.delete')) return 'retract';
  return transaction.isUserEvent('comment') ? 'decide' : 'edit';
}
