/** The elements of the bar at a selection: a button for each common format, and a menu with all others. */
import type { EditorState } from '@codemirror/state';
import type { Command, EditorView, TooltipView } from '@codemirror/view';
import { shortcutName } from '../../ui/input/shortcuts.ts';
import { menuItems, moveInMenu, placeMenu } from '../../ui/menus/menu-keys.ts';
import { runOnClick, toolbarButton, type ToolbarIcon } from './toolbar-button.ts';

export interface BarEntry {
  readonly label: string;
  readonly run: Command & { readonly isOn?: (state: EditorState) => boolean };
  /** In the notation of CodeMirror. */
  readonly key?: string | undefined;
}

export interface BarButton extends BarEntry {
  readonly icon: ToolbarIcon;
}

export interface BarMenu {
  readonly label: string;
  readonly columns: readonly { readonly title: string; readonly entries: readonly BarEntry[] }[];
}

export interface BarContents {
  readonly label: string;
  readonly buttons: readonly BarButton[];
  readonly menu?: BarMenu;
  /** Stands apart, at the end. */
  readonly last: BarButton;
}

export function formatBar(
  view: EditorView,
  dom: HTMLElement,
  { label, buttons, menu, last }: BarContents,
): TooltipView {
  dom.setAttribute('role', 'toolbar');
  dom.setAttribute('aria-label', label);
  // A press between two buttons would take the focus and the selection from the text.
  dom.addEventListener('mousedown', (event) => event.preventDefault());
  dom.addEventListener('keydown', (event) => moveInBar(view, dom, event));
  const elements = buttons.map((each) => buttonFor(view, each));
  const [opener, list] = menu === undefined ? [] : menuFor(view, menu);
  dom.append(
    ...elements,
    ...(opener && list ? [opener, list] : []),
    document.createElement('hr'),
    buttonFor(view, last),
  );
  const showState = (state: EditorState): void => {
    for (const [index, { run }] of buttons.entries())
      if (run.isOn !== undefined) elements[index]?.setAttribute('aria-pressed', String(run.isOn(state)));
  };
  showState(view.state);
  return {
    dom,
    update: ({ state, docChanged, selectionSet }) => void ((docChanged || selectionSet) && showState(state)),
  };
}

function buttonFor(view: EditorView, { icon, label, run, key }: BarButton): HTMLButtonElement {
  const button = toolbarButton(view, icon, label, run);
  if (key !== undefined) button.title += ` (${shortcutName(key)})`;
  return button;
}

/** Returns the button that opens the menu, and the menu. */
function menuFor(view: EditorView, { label, columns }: BarMenu): [HTMLElement, HTMLElement] {
  const list = document.createElement('div');
  list.className = 'menu cm-format-menu';
  list.popover = 'auto';
  list.setAttribute('role', 'menu');
  list.setAttribute('aria-label', label);
  list.append(...columns.map(({ title, entries }) => columnFor(view, title, entries)));
  list.addEventListener('click', () => list.matches(':popover-open') && list.hidePopover());
  list.addEventListener('keydown', (event) => moveInMenu(event, list));

  const opener = toolbarButton(view, 'more', label, null);
  opener.setAttribute('aria-haspopup', 'menu');
  opener.popoverTargetElement = list;
  list.addEventListener('toggle', () => {
    const isOpen = list.matches(':popover-open');
    opener.setAttribute('aria-expanded', String(isOpen));
    list.classList.toggle('cm-placed', isOpen);
    if (!isOpen) return;
    const { right, bottom } = opener.getBoundingClientRect();
    // The selected line stays in sight.
    placeMenu(list, Math.max(12, right - list.offsetWidth / 2), bottom + view.defaultLineHeight + 8);
    if (document.activeElement === opener) menuItems(list)[0]?.focus();
  });
  return [opener, list];
}

function columnFor(view: EditorView, title: string, entries: readonly BarEntry[]): HTMLElement {
  const column = document.createElement('div');
  column.setAttribute('role', 'group');
  column.setAttribute('aria-label', title);
  for (const { label, run } of entries) {
    const item = document.createElement('button');
    item.type = 'button';
    item.setAttribute('role', 'menuitem');
    item.textContent = label;
    runOnClick(item, view, run);
    column.append(item);
  }
  return column;
}

function moveInBar(view: EditorView, bar: HTMLElement, event: KeyboardEvent): void {
  const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
  if (step === undefined && event.key !== 'Escape') return;
  event.preventDefault();
  bar.querySelector<HTMLElement>(':popover-open')?.hidePopover();
  if (step === undefined) return view.focus();
  const buttons = [...bar.querySelectorAll<HTMLElement>(':scope > button')];
  const at = buttons.findIndex((button) => button === document.activeElement);
  buttons.at((at + step) % buttons.length)?.focus();
}
