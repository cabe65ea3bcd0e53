/** Closes the dialog in which the event happened. */
export function closeDialog({ target }: Event): void {
  if (target instanceof Element) target.closest('dialog')?.close();
}
