/**
 * Lets the text change while an input method composes a word. The keyboard of a phone does so for as long as the cursor is at a word.
 *
 * The browser knows the word as a range in a text node. If that node is written again, the input method repeats its letters:
 * `nninih你好`. CodeMirror leaves the node at the cursor alone unless a change touches it. So the word gets a node of its own first.
 */
import type { Extension, Transaction } from '@codemirror/state';
import { ViewPlugin, type EditorView } from '@codemirror/view';

/** The private part of CodeMirror that reads the page. `test/desktop/visitor-keyboard.test.ts` fails if it changes. */
interface PageReader {
  /** On Android, Enter and Backspace wait for the next frame. */
  readonly delayedAndroidKey: object | null;
  /** Not negative while typed letters wait for the next frame. */
  readonly delayedFlush: number;
  clearDelayedAndroidKey(): void;
  forceFlush(): void;
  readSelectionRange(): void;
}

const readerOf = (view: EditorView): PageReader => (view as unknown as { observer: PageReader }).observer;

const watcher = ViewPlugin.define(
  (view) => {
    // A button keeps the focus in the text, so the input method would not notice that its word has changed.
    const beforeButton = ({ target }: MouseEvent): void => {
      const isButton = target instanceof Element && target.closest('button, [type=checkbox], [role=option]') !== null;
      if (isButton && view.compositionStarted) finishWord(view);
    };
    window.addEventListener('mousedown', beforeButton, true);
    return { letters: '', destroy: () => window.removeEventListener('mousedown', beforeButton, true) };
  },
  {
    eventObservers: {
      compositionupdate({ data }) {
        this.letters = data;
      },
    },
  },
);

/** `updateAroundWord` needs this extension. */
export const composedWord: Extension = watcher;

/** True while the page has input that the editor will read with the next frame. An update before that would drop the input. */
export function isReadingInput(view: EditorView): boolean {
  const { delayedAndroidKey, delayedFlush } = readerOf(view);
  return !document.hidden && (delayedAndroidKey !== null || delayedFlush >= 0);
}

/** Reads the changes of the page without waiting for the next frame. A waiting key counts only if it has changed the page. */
export function readInputNow(view: EditorView): void {
  readerOf(view).clearDelayedAndroidKey();
  readerOf(view).forceFlush();
}

/** Like `view.update`. If the changes reach into the composed word, it ends with the letters that it has. */
export function updateAroundWord(view: EditorView, transactions: readonly Transaction[]): void {
  if (!view.compositionStarted || !transactions.some(({ docChanged }) => docChanged)) return view.update(transactions);
  const word = isolateWord(view);
  const letters = word?.toString();
  view.update(transactions);
  if (word === null || word.toString() !== letters || !hasCursor(word)) finishWord(view);
}

/** Returns a range that shares the fate of the browser's own. Null: the word is not in the text node at the cursor. */
function isolateWord(view: EditorView): Range | null {
  // Makes CodeMirror note the extent of the node, so that it draws again what is cut off below.
  view.update([]);
  const { focusNode: node, focusOffset = 0 } = document.getSelection() ?? {};
  const letters = view.plugin(watcher)?.letters ?? '';
  if (!(node instanceof Text) || !view.contentDOM.contains(node) || letters === '') return null;
  // The cursor may be anywhere in the word. With repeated letters, as in `ha‸ha`, all possible places stay together.
  const from = node.data.indexOf(letters, focusOffset - letters.length);
  const to = node.data.lastIndexOf(letters, focusOffset) + letters.length;
  if (from === -1 || from > focusOffset) return null;
  const word = new Range();
  word.setStart(node, from);
  word.setEnd(node, to);
  if (to - from < node.length) {
    // Unlike a new value, a deletion keeps the ranges in a node.
    node.deleteData(to, node.length);
    node.deleteData(0, from);
    readerOf(view).readSelectionRange();
    view.update([]);
  }
  return word;
}

function hasCursor(word: Range): boolean {
  const { focusNode = null, focusOffset = 0 } = document.getSelection() ?? {};
  return focusNode !== null && word.isPointInRange(focusNode, focusOffset);
}

/** Only a change of the focus makes an input method forget its word. */
export function finishWord(view: EditorView): void {
  if (!view.hasFocus) return;
  view.contentDOM.blur();
  view.focus();
  // Chromium reports no end of a word whose range it has lost, and CodeMirror would go on to ignore all keys.
  const data = view.plugin(watcher)?.letters ?? '';
  if (view.compositionStarted)
    view.contentDOM.dispatchEvent(new CompositionEvent('compositionend', { data, bubbles: true }));
}
