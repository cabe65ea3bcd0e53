import { SvelteSet } from 'svelte/reactivity';

/** The modal dialogs on the screen, oldest first. */
export const openDialogs = new SvelteSet<HTMLDialogElement>();

export function closeAllDialogs(): void {
  for (const dialog of openDialogs) dialog.close();
}
