import { WidgetType, type EditorView } from '@codemirror/view';
import { cellsOf } from '../../../src/markdown/typing/table-cells.ts';
import { isSuggesting } from '../suggesting/mode-state.ts';

/** An empty cell that a short row leaves out. A click adds it to the text, so that it can be typed in. */
export class MissingCell extends WidgetType {
  readonly #column: number;

  constructor(column: number) {
    super();
    this.#column = column;
  }

  override eq(other: MissingCell): boolean {
    return other.#column === this.#column;
  }

  toDOM(view: EditorView): HTMLElement {
    const cell = Object.assign(document.createElement('span'), { className: 'cm-cell', role: 'cell' });
    cell.style.gridColumn = String(this.#column + 1);
    cell.addEventListener('mousedown', (event) => {
      event.preventDefault();
      if (event.button === 0) this.#enter(view, view.posAtDOM(cell));
    });
    return cell;
  }

  #enter(view: EditorView, position: number): void {
    const { state } = view;
    const line = state.doc.lineAt(position);
    const cells = cellsOf(state, line);
    const last = cells.at(-1);
    if (last === undefined || state.readOnly) return;
    view.focus();
    // A click alone must not make a suggestion.
    if (isSuggesting(state)) return view.dispatch({ selection: { anchor: last.to } });
    const from = last.between.to;
    const insert = `|${'  |'.repeat(this.#column + 1 - cells.length)}`;
    view.dispatch({ changes: { from, to: line.to, insert }, selection: { anchor: from + insert.length - 2 } });
  }
}
