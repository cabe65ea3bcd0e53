import { Transaction } from '@codemirror/state';
import type { Extension } from '@codemirror/state';
import { EditorView, ViewPlugin } from '@codemirror/view';
import type { ViewUpdate } from '@codemirror/view';

/**
 * Scroll anchoring: keeps the line being read in place when remote edits change the text around it.
 *
 * CodeMirror does this too, but only once per frame, and it loses the anchor if another update arrives first. When
 * scrolled to the bottom, it anchors the end of the document instead.
 */
export const scrollAnchoring: Extension = ViewPlugin.define(
  () => ({
    line: null as { readonly element: Element; readonly top: number } | null,
    // The DOM still shows the old text at this point.
    update(update: ViewUpdate) {
      this.line = update.heightChanged && isRemote(update) ? firstVisibleLine(update.view) : null;
    },
  }),
  {
    provide: (plugin) =>
      EditorView.updateListener.of(({ view }) => {
        const line = view.plugin(plugin)?.line ?? null;
        if (line === null) return;
        view.coordsAtPos(view.viewport.from); // measures the new text
        const shift = line.element.isConnected ? line.element.getBoundingClientRect().top - line.top : 0;
        if (Math.abs(shift) >= 1) view.scrollDOM.scrollTop += shift;
      }),
  },
);

function isRemote({ transactions }: ViewUpdate): boolean {
  return transactions.some((each) => each.docChanged && each.annotation(Transaction.remote) === true);
}

function firstVisibleLine({ scrollDOM, contentDOM }: EditorView): { element: Element; top: number } | null {
  const edge = scrollDOM.getBoundingClientRect().top;
  for (const element of contentDOM.querySelectorAll('.cm-line')) {
    const { top, bottom } = element.getBoundingClientRect();
    if (bottom > edge) return { element, top };
  }
  return null;
}
