import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { visiblePosition } from '../marks/folds.ts';
import { insertPlainText } from './plain-text.ts';
import { readPassage } from './references/copied-passage.ts';

/** Inserts text that is dragged in from another app as if it were pasted. Text from a note is left to CodeMirror. */
export function droppedText(): Extension {
  let isOwnDrag = false;
  return EditorView.domEventHandlers({
    dragstart: () => void (isOwnDrag = true),
    dragend: () => void (isOwnDrag = false),
    drop(event, view) {
      const { dataTransfer: data } = event;
      const isFromNote = isOwnDrag || (data !== null && readPassage(data) !== null);
      // No `dragend` arrives if the drop redraws the dragged text.
      isOwnDrag = false;
      const text = data?.getData('text/plain') ?? '';
      if (isFromNote || text === '' || view.state.readOnly) return false;
      view.dispatch({ selection: { anchor: visiblePosition(view.state, view.posAtCoords(event, false)) } });
      insertPlainText(view, text);
      view.focus();
      return true;
    },
  });
}
