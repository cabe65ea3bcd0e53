/** The row and column buttons for the table that contains the cursor. */
import type { EditorState, Extension } from '@codemirror/state';
import { EditorView, showPanel, showTooltip } from '@codemirror/view';
import type { Panel, Rect, TooltipView } from '@codemirror/view';
import { tableOf } from '../../../src/markdown/typing/table-cells.ts';
import { toolbarButton } from '../commands/toolbar-button.ts';
import { hasLostCell } from './lost-cell.ts';
import { runTableCommand, tableCommandsAt, type TableCommand } from './table-commands.ts';

/** The remaining commands are in the context menu. */
const mainTableCommands = ['addRow', 'addColumn', 'removeRow', 'removeColumn'] as const;

export type TableStrings = Readonly<Record<TableCommand | 'controls', string>>;

/** Shows the buttons above the table. */
export function floatingTableControls(words: TableStrings): Extension {
  // CodeMirror reuses a tooltip's DOM as long as this function is the same.
  const create = (view: EditorView): TooltipView => {
    const bar = controls(view, words);
    return { ...bar, getCoords: (position) => cornerOfTable(view, position, bar.dom) };
  };
  const tooltip = showTooltip.compute(['doc', 'selection'], (state) =>
    isInTable(state) ? { pos: state.selection.main.head, above: true, strictSide: true, clip: false, create } : null,
  );
  return [hasLostCell, tooltip, style, floatingStyle];
}

/** Shows the buttons in a row below the editor, where they cover no text. */
export function dockedTableControls(words: TableStrings): Extension {
  const create = (view: EditorView): Panel => {
    const bar = controls(view, words);
    // The row may take the place of the cell that was just tapped.
    const sizes = new ResizeObserver(() => {
      if (view.hasFocus) view.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main.head) });
    });
    sizes.observe(bar.dom);
    return { ...bar, destroy: () => sizes.disconnect() };
  };
  const panel = showPanel.compute(['doc', 'selection'], (state) => (isInTable(state) ? create : null));
  return [hasLostCell, panel, style, dockedStyle];
}

function isInTable(state: EditorState): boolean {
  const { empty, head } = state.selection.main;
  return empty && !state.readOnly && tableOf(state, state.doc.lineAt(head)) !== null;
}

function controls(view: EditorView, words: TableStrings): Pick<Panel, 'dom' | 'update'> {
  const dom = document.createElement('div');
  dom.className = 'cm-toolbar cm-table-controls';
  dom.setAttribute('role', 'toolbar');
  dom.setAttribute('aria-label', words.controls);
  // A press beside the buttons, or on a disabled one, must not close the keyboard.
  dom.addEventListener('mousedown', (event) => event.preventDefault());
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
  };
}

/**
 * Aligns the buttons with the table's top right corner. If its header scrolls out of view, they stick to the top of the
 * editor.
 */
function cornerOfTable(view: EditorView, position: number, { offsetWidth, offsetHeight }: HTMLElement): Rect {
  const { node } = view.domAtPos(position);
  const element = (node instanceof Element ? node : node.parentElement)?.closest('.cm-table');
  const table = element?.getBoundingClientRect();
  const headerTop = element?.firstElementChild?.getBoundingClientRect().top ?? 0;
  const highest = view.scrollDOM.getBoundingClientRect().top + offsetHeight;
  const top = table === undefined || table.bottom < highest ? -1e4 : Math.max(headerTop, highest);
  const left = (table?.right ?? 0) - offsetWidth;
  return { top, bottom: top, left, right: left };
}

const style = EditorView.theme({
  '.cm-toolbar.cm-table-controls': { padding: '0' },
  '.cm-table-controls button:disabled': { opacity: '.35', pointerEvents: 'none' },
});

const floatingStyle = EditorView.theme({
  '&:not(.cm-focused) .cm-table-controls:not(:focus-within)': { visibility: 'hidden' },
  // The buttons' room is always reserved, so that entering a table moves nothing. A blank line provides most of it.
  '.cm-table': { paddingTop: '34px' },
  '.cm-line:has(> br:only-child) + .cm-table': { paddingTop: '7px' },
});

/** With `display: none`, CodeMirror would assume that the panel covers the whole editor, and scroll the cursor out of view. */
const collapsed = { height: '0', border: '0', overflow: 'hidden', visibility: 'hidden' };

const dockedStyle = EditorView.theme({
  '&:not(.cm-focused) .cm-panels-bottom:has(> .cm-table-controls:only-child):not(:focus-within)': collapsed,
  '.cm-panels .cm-table-controls[role=toolbar]': {
    justifyContent: 'center',
    gap: '8px',
    width: 'auto',
    maxWidth: 'none',
  },
});
