import { ViewPlugin } from '@codemirror/view';
import { isLiteralAt } from '../../../../src/markdown/typing/nodes.ts';
import { beginPaste } from './carried-references.ts';

/** Tells `carriedReferences` what is about to be pasted or dropped. */
export const clipboardEvents = ViewPlugin.define((view) => {
  const listening = new AbortController();
  const options = { signal: listening.signal, capture: true };
  const isLiteral = (): boolean => isLiteralAt(view.state, view.state.selection.main.from);
  view.dom.addEventListener('paste', ({ clipboardData }) => beginPaste(clipboardData, isLiteral()), options);
  view.dom.addEventListener('drop', ({ dataTransfer }) => beginPaste(dataTransfer), options);
  return { destroy: () => listening.abort() };
});
