import type { HeldChange } from '../../../notes/state/note-capture.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import type { NoteId } from '../../../notes/types.ts';

/** Returns the log index of the last change by a person, or 0 for an unknown note. */
export function writtenIndex(notes: NotesState, note: NoteId): number {
  return lastWriting(notes, note)?.changedIndex ?? 0;
}

/** Returns a note's last change by a person, ignoring tag renames. */
export function lastWriting(notes: NotesState, note: NoteId): HeldChange | null {
  const capture = notes.captureOf(note);
  return capture?.beforeRetag ?? capture;
}
