import type { EditorView } from '@codemirror/view';
import { setSuggesting } from '../editor/suggesting/mode-commands.ts';
import { i18n } from '../i18n/i18n.svelte.ts';

/** Handles a Suggest button. The selection is kept, so typing suggests replacing it. */
export function startSuggesting(view: EditorView, toast: { show(message: string): void }): void {
  setSuggesting(view, true);
  view.focus();
  toast.show(i18n.messages.comments.mode.hint);
}
