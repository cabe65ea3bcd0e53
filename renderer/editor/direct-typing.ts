import type { Transaction } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { isMac } from '../ui/input/shortcuts.ts';

// With EditContext on Android, a remote edit above the cursor duplicates the characters of the current word.
Object.assign(EditorView, { EDIT_CONTEXT: false });

/** Stays up to date, so that a keystroke need not parse the query. */
let touchScreen: MediaQueryList | undefined;

/**
 * Inserts typed characters directly, bypassing Chromium's native editing and its extra layout pass. The exceptions are
 * macOS, whose spell checker and accent menu need native editing, and phones, whose autocorrect does.
 *
 * Typing over a selection is always direct, because Chromium would join two lines as rendered, without their hidden
 * marks.
 *
 * So are spaces on macOS. At the start of a wrapped line, Chromium inserts a line break as well. CodeMirror normally
 * removes it, but not if a remote edit arrives at the same moment.
 */
export const directTyping = EditorView.domEventHandlers({
  beforeinput({ inputType, data: text, isComposing }, view) {
    const { state } = view;
    if (inputType !== 'insertText' || text === null || isComposing || state.readOnly) return false;
    const { from, to, empty } = state.selection.main;
    const helpsWithWords = (isMac && text !== ' ') || (touchScreen ??= matchMedia('(pointer: coarse)')).matches;
    if (helpsWithWords && empty) return false;
    const insert = (): Transaction =>
      state.update(state.replaceSelection(text), { userEvent: 'input.type', scrollIntoView: true });
    if (!state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, text, insert)))
      view.dispatch(insert());
    return true;
  },
});
