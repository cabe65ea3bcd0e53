/**
 * On Android, CodeMirror reads Enter, and the text that follows a composed word, only with the next frame. An update in between, for
 * example by the parser or the suggestions, drops the text, and makes two lines of Enter. So the editor takes both at once.
 */
import type { Extension } from '@codemirror/state';
import { EditorView, runScopeHandlers } from '@codemirror/view';
import { finishWord, readInputNow } from './composed-word.ts';

const enter = EditorView.domEventHandlers({
  beforeinput({ inputType, cancelable }, view) {
    if (!cancelable || (inputType !== 'insertParagraph' && inputType !== 'insertLineBreak')) return false;
    if (view.compositionStarted) finishWord(view);
    readInputNow(view);
    return runScopeHandlers(view, new KeyboardEvent('keydown', { key: 'Enter' }), 'editor');
  },
});

const text = EditorView.domEventObservers({
  input(event, view) {
    if (event instanceof InputEvent && /^insert\w*Text$/.test(event.inputType)) readInputNow(view);
  },
});

/** Must follow `compositionCursor`, which corrects the cursor before the page is read. */
export const androidInput: Extension = /Android\b/.test(navigator.userAgent) ? [enter, text] : [];
