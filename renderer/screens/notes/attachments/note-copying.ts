import type { Extension } from '@codemirror/state';
import { copying, loadClipboardWriter } from '../../../editor/copy/copying.ts';
import type { AppState } from '../../../state/app-state.svelte.ts';

/** Lets copied passages bring the group's images along. */
export function noteCopying({ attachments, shell, toast }: AppState): Extension {
  requestIdleCallback(() => void loadClipboardWriter(), { timeout: 1_000 });
  return copying({
    addressOf: (name) => attachments.addressOf(name),
    mayCopyAgain: (text) => shell.mayCopyAgain(text),
    notify: (message) => toast.show(message),
  });
}
