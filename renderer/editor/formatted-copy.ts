import type { EditorState, Extension } from '@codemirror/state';
import { ViewPlugin } from '@codemirror/view';
import { boxNodes } from '../../src/markdown/node-kinds.ts';
import { nodeAround } from '../../src/markdown/typing/nodes.ts';
import { readPassage } from './paste/references/copied-passage.ts';

/** The longest text to format, in characters. More would block the window for a second. */
const longest = 500_000;

/**
 * Adds HTML to the clipboard on copy and cut, for email and word processors. The plain text remains Markdown, and a
 * `text/markdown` entry tells Raftpad to paste that instead.
 *
 * The clipboard must be written synchronously, so `loadRenderer` is called in advance, when the window is first idle.
 */
export function formattedCopy(loadRenderer: () => Promise<(markdown: string) => string>): Extension {
  return ViewPlugin.define((view) => {
    let render: ((markdown: string) => string) | undefined;
    let isCode = false;
    const idle = requestIdleCallback(() => void loadRenderer().then((loaded) => (render = loaded)), { timeout: 1_000 });
    const listening = new AbortController();
    const { signal } = listening;
    const addFormats = ({ clipboardData, defaultPrevented }: ClipboardEvent): void => {
      const markdown = defaultPrevented ? (clipboardData?.getData('text/plain') ?? '') : '';
      if (markdown === '' || markdown.length > longest || isCode || render === undefined) return;
      clipboardData?.setData('text/markdown', markdown);
      const definitions = (clipboardData && readPassage(clipboardData))?.definitions ?? '';
      clipboardData?.setData('text/html', render(definitions === '' ? markdown : `${markdown}\n\n${definitions}`));
    };
    for (const type of ['copy', 'cut'] as const) {
      // CodeMirror's handler runs between these two. It deletes the selection on a cut, and clears the clipboard.
      view.dom.addEventListener(type, () => (isCode = isWithinCode(view.state)), { signal, capture: true });
      view.dom.addEventListener(type, addFormats, { signal });
    }
    return {
      destroy() {
        cancelIdleCallback(idle);
        listening.abort();
      },
    };
  });
}

/** Without its fences, a piece of code would be read as Markdown. */
function isWithinCode(state: EditorState): boolean {
  const { from, to } = state.selection.main;
  const node = nodeAround(state, from, 1, [...boxNodes, 'InlineCode']);
  return node !== null && from > node.from && to <= node.to;
}
