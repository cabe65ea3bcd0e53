import { covers } from '../../notes/stamps/version-vector.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import type { AbandonedEpoch } from './abandoned-epoch.ts';
import { lastUserEditIndex } from './last-user-edit.ts';
import { loggedVersion, translateVersion } from './stamp-translation.ts';

/**
 * Whether an earlier rejoin from the abandoned side had that side's changes to a note, and did not bring them. That
 * side may have erased them without this laptop's knowledge, so no later rejoin may bring them either.
 */
export function wasLeftBehind(note: NoteId, abandoned: AbandonedEpoch, surviving: NotesState): boolean {
  const { delivered, commonIndex } = abandoned;
  if (delivered.notes === null || lastUserEditIndex(delivered.notes, note) <= commonIndex) return false;
  const [own, theirs] = [loggedVersion(note, abandoned, delivered.notes), surviving.vector(note)];
  return own !== null && theirs !== null && !covers(theirs, translateVersion(note, own, abandoned, surviving).vector);
}
