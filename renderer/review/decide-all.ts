/** Decides all of a note's suggestions in one undo step, and reports the outcome. */
import type { EditorView } from '@codemirror/view';
import { acceptableKeys, acceptAll, isOpenSuggestion, rejectAll } from '../editor/comments/decisions.ts';
import { sendPendingReplies } from '../editor/comments/send-pending-replies.ts';
import { cardsOf } from '../editor/comments/threads.ts';
import { i18n } from '../i18n/i18n.svelte.ts';
import type { CommentHost } from './comment-host.ts';

export function acceptAllIn(view: EditorView, host: CommentHost): void {
  const t = i18n.messages.comments.suggestions;
  sendPendingReplies(view, acceptableKeys(view.state), host);
  const { accepted, remaining, leftAlone } = acceptAll(view);
  if (accepted > 0) host.announceStep(t.acceptedAll(accepted, remaining - leftAlone, leftAlone));
  view.focus();
}

export function rejectAllIn(view: EditorView, host: CommentHost): void {
  const keys = cardsOf(view.state).flatMap((card) => (isOpenSuggestion(card) ? card.key : []));
  sendPendingReplies(view, keys, host);
  const rejected = rejectAll(view);
  if (rejected > 0) host.announceStep(i18n.messages.comments.suggestions.rejectedAll(rejected));
  view.focus();
}
