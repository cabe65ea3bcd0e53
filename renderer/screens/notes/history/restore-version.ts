import type { AppState } from '../../../state/app-state.svelte.ts';
import { i18n } from '../../../i18n/i18n.svelte.ts';

/** Brings a version back, as one step of the editor's undo history. A message offers to undo it until the person types on. */
export async function restoreVersion(app: AppState, note: string, index: number): Promise<void> {
  const { toast } = app;
  const words = i18n.messages.history;
  const call = (): Promise<unknown> => app.connection.call('history.restore', { note, index, local: true });
  const session = app.openNotes.sessionOf(note);
  const undo = {
    label: words.undoRestore,
    run(): void {
      session?.undo();
      // The person may have opened another note meanwhile. A closed note sends nothing.
      app.show('notes');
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
