/**
 * On Android, CodeMirror waits until the next frame to read Enter and any text after a composed word. An update in the
 * meantime, for example from the parser or autocompletion, drops the text and doubles the line break. We therefore
 * handle both immediately.
 */
import type { Extension } from '@codemirror/state';
import { EditorView, runScopeHandlers } from '@codemirror/view';
import { commitComposition, flushInput } from './composed-word.ts';

const enter = EditorView.domEventHandlers({
  beforeinput({ inputType, cancelable }, view) {
    if (!cancelable || (inputType !== 'insertParagraph' && inputType !== 'insertLineBreak')) return false;
    if (view.compositionStarted) commitComposition(view);
    flushInput(view);
    return runScopeHandlers(view, new KeyboardEvent('keydown', { key: 'Enter' }), 'editor');
  },
});

const text = EditorView.domEventObservers({
  input(event, view) {
    if (event instanceof InputEvent && /^insert\w*Text$/.test(event.inputType)) flushInput(view);
  },
});

/** Must come after `compositionCursor`, which corrects the cursor before the DOM is read. */
export const androidInput: Extension = /Android\b/.test(navigator.userAgent) ? [enter, text] : [];
