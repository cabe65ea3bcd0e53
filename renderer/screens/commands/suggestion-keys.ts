import { decideSuggestionByKey, nextSuggestion, decisionOf, type Decision } from '../../editor/comments/decisions.ts';
import { sendPendingReplies } from '../../editor/comments/send-pending-replies.ts';
import { activeField, cardsOf } from '../../editor/comments/threads.ts';
import { editorKeys } from '../../editor/marks/editor-keys.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { shortcutName } from '../../ui/input/shortcuts.ts';

export function goToSuggestion({ panes: { edited }, toast }: AppState, step: 1 | -1): void {
  const view = edited?.view ?? null;
  const { none, outdated } = i18n.messages.comments.suggestions;
  // That notice is about the card being left.
  if (toast.shown?.text === outdated) toast.close();
  if (view !== null && !nextSuggestion(view, step)) toast.show(none);
}

/**
 * Accepts or rejects the active suggestion, and moves to the next. If none is active, it only moves, so nothing is
 * decided unseen.
 */
export function decideSuggestion(app: AppState, decision: Decision): void {
  const view = app.panes.edited?.view ?? null;
  const key = view?.state.field(activeField) ?? null;
  const suggestion = view === null || key === null ? null : decisionOf(view.state, key);
  if (view === null || key === null || suggestion === null) return goToSuggestion(app, 1);
  const { suggestions: t, undoes } = i18n.messages.comments;
  if (decision === 'accepted' && suggestion.isOutdated) return app.toast.showStep(t.outdated);
  // A click on a card leaves the cursor elsewhere.
  const card = cardsOf(view.state).find((each) => each.key === key);
  if (card !== undefined) view.dispatch({ selection: { anchor: card.from } });
  view.focus();
  const name = app.member.nameOf(app.member.self ?? '');
  sendPendingReplies(view, suggestion.keys, { sign: (time) => ({ name, time }) });
  if (decideSuggestionByKey(view, key, decision) && !nextSuggestion(view))
    app.toast.showStep(undoes(t[decision], shortcutName(editorKeys.undo)));
}
