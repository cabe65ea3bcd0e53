/** True for an Escape that nothing else uses: no control has handled it, and it closes no dialog, menu or input method. */
export function isFreeEscape({ key, defaultPrevented, isComposing }: KeyboardEvent): boolean {
  if (key !== 'Escape' || defaultPrevented || isComposing) return false;
  return document.querySelector('dialog[open], :popover-open') === null;
}
