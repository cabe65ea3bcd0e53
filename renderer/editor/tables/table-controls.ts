/** The row and column buttons shown above the table that contains the cursor. */
import type { EditorState, Extension } from '@codemirror/state';
import { EditorView, showTooltip } from '@codemirror/view';
import type { Rect, TooltipView } from '@codemirror/view';
import { tableOf } from '../../../src/markdown/typing/table-cells.ts';
import { toolbarButton } from '../commands/toolbar-button.ts';
import { hasLostCell } from './lost-cell.ts';
import { runTableCommand, tableCommandsAt, type TableCommand } from './table-commands.ts';

/** The remaining commands are in the context menu. */
const mainTableCommands = ['addRow', 'addColumn', 'removeRow', 'removeColumn'] as const;

export type TableStrings = Readonly<Record<TableCommand | 'controls', string>>;

export function tableControls(words: TableStrings): Extension {
  // CodeMirror reuses a tooltip's DOM as long as this function is the same.
  const create = (view: EditorView): TooltipView => controls(view, words);
  const tooltip = showTooltip.compute(['doc', 'selection'], (state) => {
    const { empty, head } = state.selection.main;
    const table = empty && !state.readOnly ? tableOf(state, state.doc.lineAt(head)) : null;
    return table === null ? null : { pos: head, above: true, strictSide: true, clip: false, create };
  });
  return [hasLostCell, tooltip, style];
}

function controls(view: EditorView, words: TableStrings): TooltipView {
  const dom = document.createElement('div');
  dom.className = 'cm-toolbar cm-table-controls';
  dom.setAttribute('role', 'toolbar');
  dom.setAttribute('aria-label', words.controls);
  const buttons = mainTableCommands.map((name) => {
    const button = toolbarButton(view, name, words[name], () => runTableCommand(view, name));
    dom.append(button);
    return { name, button };
  });
  const enable = (state: EditorState): void => {
    const possible = tableCommandsAt(state);
    for (const { name, button } of buttons) button.disabled = !possible.includes(name);
  };
  enable(view.state);
  return {
    dom,
    update: ({ state, docChanged, selectionSet }) => void ((docChanged || selectionSet) && enable(state)),
    getCoords: (position) => cornerOfTable(view, position, dom),
  };
}

/**
 * Aligns the buttons with the table's top right corner. If its header scrolls out of view, they stick to the top of the
 * editor.
 */
function cornerOfTable(view: EditorView, position: number, { offsetWidth, offsetHeight }: HTMLElement): Rect {
  const { node } = view.domAtPos(position);
  const table = (node instanceof Element ? node : node.parentElement)?.closest('.cm-table')?.getBoundingClientRect();
  const highest = view.scrollDOM.getBoundingClientRect().top + offsetHeight;
  const top = table === undefined || table.bottom < highest ? -1e4 : Math.max(table.top, highest);
  const left = (table?.right ?? 0) - offsetWidth;
  return { top, bottom: top, left, right: left };
}

const style = EditorView.theme({
  '&:not(.cm-focused) .cm-table-controls:not(:focus-within)': { visibility: 'hidden' },
  '.cm-toolbar.cm-table-controls': { padding: '0' },
  '.cm-table-controls button:disabled': { opacity: '.35', pointerEvents: 'none' },
});
