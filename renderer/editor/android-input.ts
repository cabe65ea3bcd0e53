/**
 * On Android, CodeMirror waits until the next frame to read Enter and any text after a composed word. An update in the
 * meantime, for example from the parser or autocompletion, drops the text and doubles the line break. We therefore
 * handle both immediately.
 */
import type { Extension } from '@codemirror/state';
import { EditorView, runScopeHandlers, ViewPlugin } from '@codemirror/view';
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

/**
 * If a composed word loses a letter, CodeMirror replays that as Backspace or Delete. It would then redraw the word, and
 * the IME would repeat it. If nothing handles the key, CodeMirror reads the change as composed input instead.
 */
const shortenedWord = ViewPlugin.define((view) => {
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  let hasLetters = false;
  const noteInput = ({ inputType, data }: InputEvent): void => {
    hasLetters = inputType === 'insertCompositionText' && (data ?? '') !== '';
  };
  const ignoreReplay = (event: KeyboardEvent): void => {
    const isReplay = !event.isTrusted && (event.key === 'Backspace' || event.key === 'Delete');
    if (isReplay && hasLetters && view.compositionStarted) event.stopPropagation();
  };
  view.dom.addEventListener('beforeinput', noteInput, options);
  view.dom.addEventListener('keydown', ignoreReplay, options);
  return { destroy: () => listening.abort() };
});

/** Must come after `compositionCursor`, which corrects the cursor before the DOM is read. */
export const androidInput: Extension = /Android\b/.test(navigator.userAgent) ? [enter, text, shortenedWord] : [];
