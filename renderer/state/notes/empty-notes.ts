import type { MemberConnection } from '../../client/rpc.ts';
import type { MemberState } from '../group/member-state.svelte.ts';
import type { NoteListState } from './note-list-state.svelte.ts';
import type { OpenNotes } from '../../session/open-notes.ts';

export interface EmptyNoteSources {
  readonly connection: Pick<MemberConnection, 'call'>;
  readonly member: Pick<MemberState, 'self'>;
  readonly notes: Pick<NoteListState, 'unnamed' | 'find' | 'delete'>;
  readonly openNotes: Pick<OpenNotes, 'settled' | 'unsettled'>;
  readonly presence: { peopleIn(note: string): readonly unknown[] };
}

const settleLimitMs = 1_000;

/**
 * Deletes notes that this window created and that were left untitled and empty, unless they are still open. A note is
 * kept if someone else has it open or has changed it. If their change is still in flight, it restores the note.
 */
export async function removeEmptyNotes(sources: EmptyNoteSources, isOpen: (note: string) => boolean): Promise<void> {
  const { connection, member, notes, openNotes, presence } = sources;
  for (const [note, given] of [...notes.unnamed]) {
    if (isOpen(note)) continue;
    try {
      await openNotes.settled(settleLimitMs);
      const { title, text } = await connection.call('notes.read', { note, local: true });
      // Meanwhile, the user may have returned or named the note.
      if (isOpen(note) || !notes.unnamed.delete(note)) continue;
      const line = notes.find(note);
      const isUnwritten = title === given.title && ['', given.text.trim()].includes(text.trim());
      const isEmpty = isUnwritten && !openNotes.unsettled().some((each) => each.note === note);
      const isOwn = line?.changedByMember === member.self && !line.pinned && presence.peopleIn(note).length === 0;
      if (isEmpty && isOwn) await notes.delete(note);
    } catch {
      // The note is already deleted, or the member is disconnected. A leftover empty note is harmless.
      notes.unnamed.delete(note);
    }
  }
}
