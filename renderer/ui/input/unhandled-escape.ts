/** Whether this is an Escape that no control has handled, and that does not close a dialog, menu or IME. */
export function isUnhandledEscape({ key, defaultPrevented, isComposing }: KeyboardEvent): boolean {
  if (key !== 'Escape' || defaultPrevented || isComposing) return false;
  return document.querySelector('dialog[open], :popover-open') === null;
}
