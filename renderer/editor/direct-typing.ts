import type { Transaction } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { isMac } from '../ui/input/shortcuts.ts';

// With Android's EditContext, a change of another person above the cursor repeats the letters of the current word.
Object.assign(EditorView, { EDIT_CONTEXT: false });

/**
 * Inserts typed letters without Chromium's own editing, which lays out the text a second time. On macOS, the spelling
 * check and the menu of accents need that editing, and so does the autocorrection of a phone.
 *
 * A letter that replaces a selection is always inserted directly. Chromium would join two lines as they are shown, without their hidden marks.
 *
 * On macOS, spaces are inserted directly too. Where a wrapped line begins, Chromium also inserts a line break. CodeMirror removes the line break
 * at its own cursor, but not if a change of another person arrives at the same moment.
 */
export const directTyping = EditorView.domEventHandlers({
  beforeinput({ inputType, data: text, isComposing }, view) {
    const { state } = view;
    if (inputType !== 'insertText' || text === null || isComposing || state.readOnly) return false;
    const { from, to, empty } = state.selection.main;
    const helpsWithWords = (isMac && text !== ' ') || matchMedia('(pointer: coarse)').matches;
    if (helpsWithWords && empty) return false;
    const insert = (): Transaction =>
      state.update(state.replaceSelection(text), { userEvent: 'input.type', scrollIntoView: true });
    if (!state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, text, insert)))
      view.dispatch(insert());
    return true;
  },
});
