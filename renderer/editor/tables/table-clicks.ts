import { EditorSelection } from '@codemirror/state';
import type { Extension, SelectionRange } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { clamp } from '../../../src/markdown/typing/nodes.ts';
import { cellAt, tableOf, type Cell } from '../../../src/markdown/typing/table-cells.ts';
import { isPrimaryClick, isContextMenuClick } from '../../ui/input/shortcuts.ts';
import { moveTo, insertParagraphBelow } from './table-edges.ts';

/** A click or drag beside the text of a cell goes to the nearest end of that text. CodeMirror could choose another cell. */
const selectionInCells = EditorView.mouseSelectionStyle.of((view, start) => {
  const cell = isPrimaryClick(start) ? cellUnder(view, start)?.cell : undefined;
  // A double click selects a word, but in an empty cell it would find its neighbour's.
  if (cell === undefined || (start.detail > 1 && cell.from < cell.to)) return null;
  let anchor = start.shiftKey ? view.state.selection.main.anchor : cursorAt(view, start).head;
  return {
    update({ changes }) {
      anchor = changes.mapPos(anchor, -1);
    },
    get(event) {
      const cursor = cursorAt(view, event);
      return EditorSelection.create([cursor.head === anchor ? cursor : EditorSelection.range(anchor, cursor.head)]);
    },
  };
});

function cursorAt(view: EditorView, event: MouseEvent): SelectionRange {
  const under = cellUnder(view, event);
  if (under === null) return EditorSelection.cursor(view.posAtCoords(event, false));
  const text = document.createRange();
  text.selectNodeContents(under.element);
  const { left, right, top, bottom } = text.getBoundingClientRect();
  const { from, to } = under.cell;
  const [leftEnd, rightEnd] = getComputedStyle(under.element).direction === 'rtl' ? [to, from] : [from, to];
  const { clientX: x } = event;
  const y = clamp(event.clientY, { from: top + 1, to: bottom - 1 });
  const position = x < left ? leftEnd : x > right ? rightEnd : clamp(view.posAtCoords({ x, y }, false), under.cell);
  // In `|a|b|`, the end of a cell is also the start of the next one.
  return EditorSelection.cursor(position, -1);
}

/** Goes by coordinates, because the events of a drag may target an element that has since been redrawn. */
function cellUnder(view: EditorView, { clientX, clientY }: MouseEvent): { element: Element; cell: Cell } | null {
  const element = document.elementFromPoint(clientX, clientY)?.closest('.cm-cell') ?? null;
  if (element === null || !view.contentDOM.contains(element)) return null;
  const place = cellAt(view.state, view.posAtDOM(element, element.childNodes.length));
  return place && { element, cell: place.cell };
}

/** If the text ends with a table, a click in the empty space below begins a paragraph there. */
const belowTable = EditorView.domEventHandlers({
  mousedown(event, view) {
    const { length } = view.state.doc;
    const table = event.target === view.contentDOM ? tableOf(view.state, view.state.doc.lineAt(length)) : null;
    const end = view.coordsAtPos(length);
    if (table === null || end === null || event.clientY < end.bottom || !isPrimaryClick(event) || event.shiftKey)
      return false;
    event.preventDefault();
    view.focus();
    return insertParagraphBelow(view, table);
  },
});

/** The context menu acts on the cell with the cursor. A long press opens it too, without a `mousedown`. */
const beforeMenu = EditorView.domEventHandlers({
  mousedown: (event, view) => isContextMenuClick(event) && enterCell(view, event),
  contextmenu(event, view) {
    if (event.pointerType === 'touch') enterCell(view, event);
  },
});

/** Moves the cursor to the cell under the pointer, unless the selection reaches into it. Returns false outside a cell. */
function enterCell(view: EditorView, event: MouseEvent): boolean {
  const cell = cellUnder(view, event)?.cell;
  if (cell === undefined) return false;
  const { from, to } = view.state.selection.main;
  view.focus();
  return (from <= cell.between.to && to >= cell.between.from) || moveTo(view, cell.to);
}

export const tableClicks: Extension = [selectionInCells, beforeMenu, belowTable];
