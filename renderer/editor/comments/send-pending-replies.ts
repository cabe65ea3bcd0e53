import type { EditorView } from '@codemirror/view';
import type { CommentSignature } from '../../../src/notes/text/critic-marks.ts';
import { applyStep, sendDraft } from './commands.ts';
import { draftsField, dropDraft } from './threads.ts';

export interface CommentSigner {
  sign(time: string): Omit<CommentSignature, 'thread'>;
}

/** Sends the replies typed into threads that are about to be closed, so that each reason is recorded with its decision. */
export function sendPendingReplies(view: EditorView, keys: readonly string[], signer: CommentSigner): void {
  const time = new Date().toISOString().replace(/\.\d+/, '');
  for (const { key, text, edit } of view.state.field(draftsField)) {
    if (!keys.includes(key) || text.trim() === '' || edit !== null) continue;
    const isSent = applyStep(view, (state) => sendDraft(state, key, signer.sign(time)));
    // A full note refuses the reply, which then remains a draft.
    if (isSent) view.dispatch({ effects: dropDraft.of(key) });
  }
}
