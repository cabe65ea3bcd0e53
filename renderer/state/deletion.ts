import { failureCode } from '../client/failure.ts';
import { isLocalObserver } from '../client/quorum.ts';
import type { MemberConnection } from '../client/rpc.ts';
import { i18n } from '../i18n/i18n.svelte.ts';
import type { ToastState } from '../ui/feedback/toast-state.svelte.ts';
import type { MemberState } from './group/member-state.svelte.ts';
import type { Navigation } from './navigation.svelte.ts';
import type { NoteListState } from './notes/note-list-state.svelte.ts';
import type { SharesState } from './notes/shares-state.svelte.ts';
import { changeEach } from './organizing/note-actions.ts';
import type { ProjectorState } from './projector-state.svelte.ts';

interface DeletingWindow {
  readonly connection: Pick<MemberConnection, 'call'>;
  readonly member: Pick<MemberState, 'cluster'>;
  readonly notes: Pick<NoteListState, 'find' | 'delete' | 'panes'>;
  readonly shares: Pick<SharesState, 'all' | 'allows' | 'linksAwaiting'>;
  readonly navigation: Pick<Navigation, 'openNote'>;
  readonly projector: Pick<ProjectorState, 'isOn'>;
  readonly toast: Pick<ToastState, 'show' | 'catching'>;
}

/** Moves notes to the bin and back. */
export class Deletion {
  readonly #window: DeletingWindow;

  constructor(window: DeletingWindow) {
    this.#window = window;
  }

  /** False on a guest's laptop. */
  get canErase(): boolean {
    const { cluster } = this.#window.member;
    return cluster !== null && !isLocalObserver(cluster);
  }

  /** Deletes notes, and offers to undo that. */
  async delete(chosen: readonly string[]): Promise<void> {
    const { notes, projector, toast } = this.#window;
    const t = i18n.messages;
    const title = notes.find(chosen[0] ?? '')?.title || t.notes.untitled;
    const undo = this.#prepareUndo(chosen);
    let withoutRoom = 0;
    // Undo restores the last note first, which preserves their order.
    const deleted = await changeEach(chosen.toReversed(), (note) =>
      notes.delete(note).catch((error: unknown) => {
        if (failureCode(error) === 'bin-full') withoutRoom += 1;
        throw error;
      }),
    );
    const text = chosen.length === 1 && !projector.isOn ? t.window.deleted(title) : t.list.deleted(deleted.length);
    toast.show(withoutRoom > 0 ? t.bin.full.partly(deleted.length, withoutRoom) : text, {
      label: t.window.undo,
      run: () => void toast.catching(() => undo(deleted)),
    });
  }

  /** Restores a note from the bin. Returns false if visitors would see it, and the user declines that. */
  async restore(note: string): Promise<boolean> {
    const { shares, connection } = this.#window;
    if (!(await shares.allows({ type: 'restore-notes', notes: [note] }))) return false;
    await connection.call('bin.restore', { note });
    return true;
  }

  /** Shows any failure as a toast. */
  async restoreAndOpen(note: string): Promise<void> {
    await this.#window.toast.catching(async () => {
      if (await this.restore(note)) this.#window.navigation.openNote(note);
    });
  }

  /** Call this before deleting, while the panes and the links still know the notes. */
  #prepareUndo(chosen: readonly string[]): (deleted: readonly string[]) => Promise<void> {
    const { connection, notes, shares, navigation } = this.#window;
    const isUnfinished = chosen.some((note) => shares.linksAwaiting(note).length > 0);
    const isBeside = notes.panes.other !== undefined && chosen.some((note) => notes.panes.shows(note));
    const knownLinks = shares.all.map(({ visit }) => visit);
    const [only] = chosen.length === 1 ? chosen : [];
    return async (deleted) => {
      // Only ask if restoring could share more than visitors could see a moment ago.
      const sharesMore = isUnfinished || shares.all.some(({ visit }) => !knownLinks.includes(visit));
      if (sharesMore && !(await shares.allows({ type: 'restore-notes', notes: [...deleted] }))) return;
      await changeEach(deleted, (note) => connection.call('bin.restore', { note }));
      if (only !== undefined) navigation.openNote(only, undefined, { isBeside });
    };
  }
}
