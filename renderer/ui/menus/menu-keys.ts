import { rowAfterKey } from '../input/list-keys.ts';
import { isShortcut } from '../input/shortcuts.ts';

/** A context menu's position, in window coordinates. */
export interface MenuPosition {
  readonly x: number;
  readonly y: number;
}

/** Returns null unless the key opens the context menu of its element. */
export function menuPositionOf(event: KeyboardEvent & { currentTarget: HTMLElement }): MenuPosition | null {
  if (event.key !== 'ContextMenu' && !isShortcut(event, 'Shift-F10')) return null;
  const { left, bottom } = event.currentTarget.getBoundingClientRect();
  return { x: left + 24, y: bottom - 8 };
}

export function menuItems(menu: Element): HTMLElement[] {
  return [...menu.querySelectorAll<HTMLElement>('[role^=menuitem]')];
}

/** Moves the focus between the items with the navigation keys. */
export function moveInMenu(event: KeyboardEvent, menu: Element): void {
  const current = event.target instanceof HTMLElement ? event.target : null;
  const next = rowAfterKey(event, menuItems(menu), current, 'menu');
  if (next === undefined) return;
  event.preventDefault();
  next.focus();
}
