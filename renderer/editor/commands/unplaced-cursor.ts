/** Until someone taps the text, the cursor is in a place that nobody chose, usually before the first word. */
import { ViewPlugin, type EditorView } from '@codemirror/view';
import { isBlankOrEmptyQuote, lineMarksAt } from '../../../src/markdown/typing/line-marks.ts';

export const cursorPlacement = ViewPlugin.define(() => ({ isPlaced: false }), {
  eventObservers: {
    focus() {
      this.isPlaced = true;
    },
  },
});

export function hasPlacedCursor(view: EditorView): boolean {
  return view.plugin(cursorPlacement)?.isPlaced === true || !view.state.selection.main.empty;
}

/** Focuses the editor for a button. If the cursor was never placed, writing starts in a new line below the text. */
export function focusForWriting(view: EditorView): void {
  if (!hasPlacedCursor(view) && !view.state.readOnly) startLastLine(view);
  view.focus();
}

/** A blank line keeps the new text out of a quote, table or footnote. A list simply continues. */
function startLastLine(view: EditorView): void {
  const { state } = view;
  const { doc } = state;
  let last = doc.lines;
  while (last > 0 && isBlankOrEmptyQuote(doc.line(last))) last -= 1;
  const lineBreaks = last === 0 ? 0 : lineMarksAt(state, doc.line(last).from).marker === '' ? 2 : 1;
  const insert = '\n'.repeat(Math.max(0, lineBreaks - (doc.lines - last)));
  view.dispatch({
    changes: { from: doc.length, insert },
    selection: { anchor: doc.length + insert.length },
    userEvent: 'input.line',
    scrollIntoView: true,
  });
}
