import type { LastChangeInfo } from '../../notes/state/note-capture.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';

/** Returns the log index of the last change by a person, or 0 for an unknown note. */
export function lastUserEditIndex(notes: NotesState, note: NoteId): number {
  return lastUserEdit(notes, note)?.changedIndex ?? 0;
}

/** Returns a note's last change by a person, ignoring tag renames. */
export function lastUserEdit(notes: NotesState, note: NoteId): LastChangeInfo | null {
  const capture = notes.find(note)?.capture() ?? null;
  return capture?.beforeRetag ?? capture;
}
