/**
 * Allows document changes during an IME composition. Phone keyboards compose whenever the cursor touches a word.
 *
 * The browser tracks the composition as a range in a text node. If that node is rewritten, the IME repeats its
 * characters: `nninih你好`. CodeMirror leaves the node at the cursor alone unless a change touches it, so we first give
 * the word a node of its own.
 */
import type { Extension, Transaction } from '@codemirror/state';
import { ViewPlugin, type EditorView } from '@codemirror/view';

/** CodeMirror's private DOM observer. `test/desktop/visitors/visitor-keyboard.test.ts` fails if it changes. */
interface PageReader {
  /** On Android, Enter and Backspace wait for the next frame. */
  readonly delayedAndroidKey: object | null;
  /** Non-negative while typed input is waiting for the next frame. */
  readonly delayedFlush: number;
  clearDelayedAndroidKey(): void;
  forceFlush(): void;
  readSelectionRange(): void;
}

const readerOf = (view: EditorView): PageReader => (view as unknown as { observer: PageReader }).observer;

const watcher = ViewPlugin.define(
  (view) => {
    // Buttons leave the focus in the editor, so the IME wouldn't notice if one changed its word.
    const beforeButton = ({ target }: MouseEvent): void => {
      const isButton = target instanceof Element && target.closest('button, [type=checkbox], [role=option]') !== null;
      if (isButton && view.compositionStarted) commitComposition(view);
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

/** `updatePreservingComposition` needs this extension. */
export const composedWord: Extension = watcher;

/** Whether the DOM has input that CodeMirror will read on the next frame. An update before then would drop it. */
export function hasPendingInput(view: EditorView): boolean {
  const { delayedAndroidKey, delayedFlush } = readerOf(view);
  return !document.hidden && (delayedAndroidKey !== null || delayedFlush >= 0);
}

/**
 * Flushes DOM changes without waiting for the next frame. A delayed key only takes effect if it has already changed the
 * DOM.
 */
export function flushInput(view: EditorView): void {
  readerOf(view).clearDelayedAndroidKey();
  readerOf(view).forceFlush();
}

/** Like `view.update`. If the changes touch the word being composed, the composition is committed as it is. */
export function updatePreservingComposition(view: EditorView, transactions: readonly Transaction[]): void {
  if (!view.compositionStarted || !transactions.some(({ docChanged }) => docChanged)) return view.update(transactions);
  const word = isolateWord(view);
  const letters = word?.toString();
  view.update(transactions);
  if (word === null || word.toString() !== letters || !hasCursor(word)) commitComposition(view);
}

/**
 * Returns a live range that mirrors the browser's composition range, or null if the word isn't in the text node at the
 * cursor.
 */
function isolateWord(view: EditorView): Range | null {
  // Make CodeMirror record the node's extent, so that it redraws the text that we trim below.
  view.update([]);
  const { focusNode: node, focusOffset = 0 } = document.getSelection() ?? {};
  const letters = view.plugin(watcher)?.letters ?? '';
  if (!(node instanceof Text) || !view.contentDOM.contains(node) || letters === '') return null;
  // The cursor may be anywhere in the word. If that is ambiguous, as in `ha‸ha`, cover every candidate.
  const from = node.data.indexOf(letters, focusOffset - letters.length);
  const to = node.data.lastIndexOf(letters, focusOffset) + letters.length;
  if (from === -1 || from > focusOffset) return null;
  const word = new Range();
  word.setStart(node, from);
  word.setEnd(node, to);
  if (to - from < node.length) {
    // Unlike assigning to `data`, `deleteData` preserves live ranges.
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

/** Ends the composition. The only way to make an IME do so is to blur and refocus. */
export function commitComposition(view: EditorView): void {
  if (!view.hasFocus) return;
  view.contentDOM.blur();
  view.focus();
  // Chromium fires no `compositionend` once it has lost the range, which would leave CodeMirror ignoring all keys.
  const data = view.plugin(watcher)?.letters ?? '';
  if (view.compositionStarted)
    view.contentDOM.dispatchEvent(new CompositionEvent('compositionend', { data, bubbles: true }));
}
