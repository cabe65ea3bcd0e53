/** The context menu of an image or a diagram. */
import type { Extension } from '@codemirror/state';
import { ViewPlugin, type EditorView } from '@codemirror/view';
import { on } from 'svelte/events';
import { diagramSourceShownBy } from '../../../editor/preview/diagrams.ts';
import { selectedPicture } from '../../../editor/preview/picture-size.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';
import { isContextMenuClick } from '../../../ui/input/shortcuts.ts';
import type { PictureActions } from '../../shared/picture-actions.ts';
import { report } from './file-actions.ts';
import { diagramActions, imageActions } from './picture-actions.ts';

/** Listens ahead of the editor, because a picture in a table has this menu instead of the table's. */
export const pictureMenu = (app: AppState): Extension =>
  ViewPlugin.define((view) => ({
    destroy: on(view.dom, 'contextmenu', (event) => void showMenu(app, view, event), { capture: true }),
  }));

async function showMenu(app: AppState, view: EditorView, event: MouseEvent): Promise<void> {
  const actions = actionsAt(app, view, event);
  if (actions === null) return;
  event.preventDefault();
  const { copy, save } = i18n.messages.formatting.picture;
  const chosen = await app.shell.showEditMenu([copy, save]);
  if (chosen !== null) await report(app, chosen === 0 ? actions.copy() : actions.save());
}

/** A click on an image has already selected it. The menu key opens the menu for the selection. */
function actionsAt(app: AppState, { state }: EditorView, event: MouseEvent): PictureActions | null {
  const target = event.target instanceof Element ? event.target : null;
  const source = target && diagramSourceShownBy(target);
  if (source !== null) return diagramActions(app, source);
  const isAtPicture = !isContextMenuClick(event) || target?.closest('.cm-attachment-picture');
  const picture = isAtPicture ? selectedPicture(state) : null;
  return picture && imageActions(app, picture.name, picture.label);
}
