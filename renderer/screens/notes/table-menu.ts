/** The context menu of a table. Its items depend on the cell with the cursor. */
import type { EditorView } from '@codemirror/view';
import { on } from 'svelte/events';
import { runTableCommand, tableCommandsAt, type TableCommand } from '../../editor/tables/table-commands.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { isContextMenuClick } from '../../ui/input/shortcuts.ts';
import { command } from '../commands/commands.ts';

/** Returns a function that removes the menu from the editor. */
export function tableMenu(app: AppState, view: EditorView): () => void {
  return on(view.contentDOM, 'contextmenu', (event) => void showMenu(app, view, event));
}

async function showMenu(app: AppState, view: EditorView, event: MouseEvent): Promise<void> {
  const commands = tableCommandsAt(view.state);
  // The menu key opens the menu at the cursor.
  const isAtTable =
    !isContextMenuClick(event) || (event.target instanceof Element && event.target.closest('.cm-table'));
  // A misspelled word in a cell has its own menu.
  if (commands.length === 0 || !isAtTable || event.defaultPrevented) return;
  event.preventDefault();
  const run = (name: TableCommand): void => {
    runTableCommand(view, name);
    view.focus();
  };
  const items = [
    ...commands.map((name) => ({ label: i18n.messages.editor.table[name], run: () => run(name) })),
    command(app, 'comment'),
  ];
  items[(await app.shell.showEditMenu(items.map(({ label }) => label))) ?? -1]?.run();
}
