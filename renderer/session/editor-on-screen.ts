import type { EditorView } from '@codemirror/view';
import { hasPendingInput, updatePreservingComposition } from '../editor/composed-word.ts';
import type { Editor } from './session-view.ts';

/** Returns the editor for a session whose note is on the screen. Its updates do not disturb an input method. */
export function editorOnScreen(view: EditorView): Editor {
  return {
    get state() {
      return view.state;
    },
    get isReadingInput() {
      return hasPendingInput(view);
    },
    update: (transactions) => updatePreservingComposition(view, transactions),
    focus: () => view.focus(),
  };
}
