/** The items of a menu in their order. */
export function menuItems(menu: Element): HTMLElement[] {
  return [...menu.querySelectorAll<HTMLElement>('[role=menuitem]')];
}

/** Moves the focus between the items with the arrow keys. */
export function moveInMenu(event: KeyboardEvent, menu: Element): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step === undefined) return;
  event.preventDefault();
  const items = menuItems(menu);
  const at = items.findIndex((item) => item === document.activeElement);
  items[(at + step + items.length) % items.length]?.focus();
}

/** Moves an open menu to a point of the window, or as near as it fits. */
export function placeMenu(menu: HTMLElement, x: number, y: number): void {
  const { clientWidth, clientHeight } = document.documentElement;
  menu.style.left = `${Math.min(x, clientWidth - menu.offsetWidth - 12)}px`;
  menu.style.top = `${Math.max(12, Math.min(y, clientHeight - menu.offsetHeight - 12))}px`;
}
