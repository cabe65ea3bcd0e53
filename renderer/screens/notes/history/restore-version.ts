import type { AppState } from '../../../state/app-state.svelte.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';

/** Restores a version as a single undo step. A toast offers to undo it until the user types again. */
export async function restoreVersion(app: AppState, note: string, index: number): Promise<void> {
  const { toast } = app;
  const words = i18n.messages.history;
  const call = (): Promise<unknown> => app.connection.call('history.restore', { note, index, local: true });
  const session = app.openNotes.sessionOf(note);
  const undo = {
    label: words.undoRestore,
    run(): void {
      session?.undo();
      // Reopen the note in case the user has switched away, because a closed note sends no edits.
      app.navigation.show('notes');
      app.notes.select(note);
      app.openNotes.reveal(note);
    },
  };
  const withdraw = (): void => {
    if (toast.shown?.action === undo) toast.close();
  };
  // A draft keeps the replaced text only if it is long.
  const isDraft = (app.notes.find(note)?.draftHolders ?? null) !== null;
  const canUndo = session === undefined ? await call().then(() => false) : await session.undoable(call, withdraw);
  toast.show(isDraft ? words.restoredInDraft : words.restoredToast, canUndo ? undo : null);
}
