import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { cellAt, tableOf } from '../../../src/markdown/typing/table-cells.ts';
import { isPrimaryClick, isContextMenuClick } from '../../ui/input/shortcuts.ts';
import { moveTo, insertParagraphBelow } from './table-edges.ts';

/** A click beside the text of a cell goes to the nearest end of that text. CodeMirror could choose another cell. */
const besideText = EditorView.domEventHandlers({
  mousedown(event, view) {
    const element = event.target instanceof Element ? event.target.closest('.cm-cell') : null;
    if (element === null || !isPrimaryClick(event) || event.shiftKey || event.detail > 1) return false;
    const place = cellAt(view.state, view.posAtDOM(element, element.childNodes.length));
    const text = document.createRange();
    text.selectNodeContents(element);
    const { left, right } = text.getBoundingClientRect();
    if (place === null || (event.clientX >= left && event.clientX <= right)) return false;
    event.preventDefault();
    view.focus();
    return moveTo(view, event.clientX < left ? place.cell.from : place.cell.to);
  },
});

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

/** The context menu acts on the cell with the cursor. */
const beforeMenu = EditorView.domEventHandlers({
  mousedown(event, view) {
    const element = event.target instanceof Element ? event.target.closest('.cm-cell') : null;
    if (element === null || !isContextMenuClick(event)) return false;
    const cell = cellAt(view.state, view.posAtDOM(element, element.childNodes.length))?.cell;
    const { from, to } = view.state.selection.main;
    event.preventDefault();
    view.focus();
    return cell === undefined || (from <= cell.between.to && to >= cell.between.from) || moveTo(view, cell.to);
  },
});

export const tableClicks: Extension = [besideText, beforeMenu, belowTable];
