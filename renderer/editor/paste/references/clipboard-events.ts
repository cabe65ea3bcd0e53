import { ViewPlugin } from '@codemirror/view';
import { beginPaste } from './carried-references.ts';
import { writePassage } from './copied-passage.ts';

/** Connects `carriedReferences` to the system clipboard, and to drag and drop. */
export const clipboardEvents = ViewPlugin.define(({ dom }) => {
  const listening = new AbortController();
  const { signal } = listening;
  dom.addEventListener('paste', ({ clipboardData }) => beginPaste(clipboardData), { signal, capture: true });
  dom.addEventListener('drop', ({ dataTransfer }) => beginPaste(dataTransfer), { signal, capture: true });
  // These run after CodeMirror has written the text.
  dom.addEventListener('copy', ({ clipboardData }) => writePassage(clipboardData), { signal });
  dom.addEventListener('cut', ({ clipboardData }) => writePassage(clipboardData), { signal });
  dom.addEventListener('dragstart', ({ dataTransfer }) => writePassage(dataTransfer), { signal });
  return { destroy: () => listening.abort() };
});
