/**
 * A rejoin spares an erased note if the other side has changed it. `SeenDeletions` remembers that under a key of its own,
 * because the note may be in the bin too, and the eraser must be told even after someone has restored it.
 */
import type { NoteId } from '../../notes/types.ts';

const prefix = 'spared ';

export function sparedKeyOf(note: NoteId): string {
  return prefix + note;
}

/** Returns null for the key of an ordinary deletion or erasure. */
export function sparedNoteIn(key: string): NoteId | null {
  return key.startsWith(prefix) ? key.slice(prefix.length) : null;
}
