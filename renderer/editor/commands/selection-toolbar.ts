/** The buttons above selected text, and the field for the address of a link. */
import { StateEffect, StateField } from '@codemirror/state';
import type { EditorState, Extension, Transaction } from '@codemirror/state';
import { Decoration, EditorView, keymap, showTooltip } from '@codemirror/view';
import type { Command, Tooltip, TooltipView } from '@codemirror/view';
import { completeAddress } from '../syntax/addresses.ts';
import { shortcutName } from '../../ui/input/shortcuts.ts';
import { editorKeys } from '../marks/editor-keys.ts';
import { bulletList, heading, task } from './formatting.ts';
import { addressToEdit, linkTo } from './link-commands.ts';
import { bold, italic } from './styles.ts';
import { toolbarButton, type ToolbarIcon } from './toolbar-button.ts';

export interface ToolbarWords {
  readonly toolbar: string;
  readonly bold: string;
  readonly italic: string;
  readonly link: string;
  readonly address: string;
  readonly heading: string;
  readonly list: string;
  readonly task: string;
}

/** A command of the app. `shortcut`: the name of its key. */
export interface ToolbarCommand {
  readonly label: string;
  readonly shortcut: string | null;
  readonly run: () => void;
}

const show = StateEffect.define<Tooltip | null>();
const linkTarget = Decoration.mark({ class: 'cm-link-target' });

export function selectionToolbar(words: ToolbarWords, comment: ToolbarCommand): Extension {
  const buttons: readonly Button[] = [
    { icon: 'heading', label: words.heading, run: heading },
    { icon: 'bold', label: words.bold, run: bold },
    { icon: 'italic', label: words.italic, run: italic },
    { icon: 'link', label: words.link, run: askForAddress(words.address) },
    { icon: 'list', label: words.list, run: bulletList },
    { icon: 'task', label: words.task, run: task },
  ];
  // CodeMirror keeps the elements of a tooltip as long as this function is the same.
  const createButtons = (view: EditorView): TooltipView => ({ dom: buttonBar(view, words.toolbar, buttons, comment) });

  const buttonsFor = ({ selection, readOnly }: EditorState): Tooltip | null =>
    selection.main.empty || readOnly ? null : { pos: selection.main.from, above: true, create: createButtons };
  const update = (shown: Tooltip | null, transaction: Transaction): Tooltip | null => {
    const { changes, docChanged, effects, selection, state } = transaction;
    const effect = effects.find((each) => each.is(show));
    if (effect !== undefined) return effect.value;
    // The app also selects text, for example where a search found it.
    if (transaction.isUserEvent('select') && !transaction.isUserEvent('select.search')) return buttonsFor(state);
    if (shown === null || (!docChanged && selection === undefined)) return shown;
    return shown.create === createButtons ? buttonsFor(state) : { ...shown, pos: changes.mapPos(shown.pos) };
  };
  const tooltip = StateField.define<Tooltip | null>({ create: () => null, update });
  return [
    tooltip,
    showTooltip.from(tooltip),
    // The browser hides the selection while the field has the focus.
    EditorView.decorations.compute([tooltip, 'selection'], (state) => {
      const { from, to } = state.selection.main;
      const shown = state.field(tooltip);
      const isMarked = shown !== null && shown.create !== createButtons && from < to;
      return isMarked ? Decoration.set(linkTarget.range(from, to)) : Decoration.none;
    }),
    EditorView.domEventHandlers({ blur: (_event, view) => hideWithoutFocus(view) }),
    keymap.of([{ key: editorKeys.link, run: askForAddress(words.address) }]),
  ];
}

export const askForAddress =
  (label: string): Command =>
  (view) => {
    const { selection, readOnly } = view.state;
    if (readOnly) return false;
    const create = (): TooltipView => addressField(view, label);
    view.dispatch({ effects: show.of({ pos: selection.main.from, above: true, create }) });
    return true;
  };

export function hideToolbar(view: EditorView): void {
  view.dispatch({ effects: show.of(null) });
}

/** The active element is known after the event. It stays the same if the whole window loses the focus. */
function hideWithoutFocus(view: EditorView): void {
  setTimeout(() => {
    const isInUse = document.activeElement?.matches('.cm-content, .cm-toolbar *') === true;
    if (!isInUse) hideToolbar(view);
  });
}

interface Button {
  readonly icon: ToolbarIcon & keyof typeof editorKeys;
  readonly label: string;
  readonly run: Command;
}

function emptyBar(view: EditorView): HTMLElement {
  const bar = document.createElement('div');
  bar.className = 'cm-toolbar';
  bar.addEventListener('focusout', () => hideWithoutFocus(view));
  return bar;
}

function buttonBar(view: EditorView, name: string, buttons: readonly Button[], comment: ToolbarCommand): HTMLElement {
  const bar = emptyBar(view);
  bar.setAttribute('role', 'toolbar');
  bar.setAttribute('aria-label', name);
  for (const { icon, label, run } of buttons) {
    const button = toolbarButton(view, icon, label, run);
    button.title += ` (${shortcutName(editorKeys[icon])})`;
    bar.append(button);
  }
  const last = toolbarButton(view, 'comment', comment.label, () => {
    comment.run();
    return true;
  });
  if (comment.shortcut !== null) last.title += ` (${comment.shortcut})`;
  bar.append(last);
  return bar;
}

function addressField(view: EditorView, label: string): TooltipView {
  const dom = emptyBar(view);
  const field = document.createElement('input');
  field.type = 'text';
  field.spellcheck = false;
  field.placeholder = label;
  field.setAttribute('aria-label', label);
  field.value = addressToEdit(view.state);
  field.addEventListener('keydown', (event) => {
    if (event.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
    event.preventDefault();
    event.stopPropagation();
    const address = event.key === 'Enter' ? completeAddress(field.value) : '';
    hideToolbar(view);
    view.focus();
    if (address !== '') linkTo(view, address);
  });
  dom.append(field);
  const mount = (): void => {
    field.focus({ preventScroll: true });
    field.select();
  };
  return { dom, mount };
}
