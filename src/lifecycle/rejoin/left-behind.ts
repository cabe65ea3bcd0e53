import { mergedPartIn } from '../../membership/joining/rejoin-record.ts';
import { hasSeen } from '../../notes/stamps/version-vector.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import type { AbandonedEpoch } from './abandoned-epoch.ts';
import { branchesOf } from './fork-point.ts';
import { lastUserEditIndex } from './last-user-edit.ts';
import { logVector } from './stamp-translation.ts';

/**
 * Whether an earlier rejoin from the abandoned side had that side's last change to a note, and did not bring it. That
 * side may have erased the note without this laptop's knowledge, so no later rejoin may bring the change either.
 */
export function wasSkippedByEarlierRejoin(note: NoteId, abandoned: AbandonedEpoch, surviving: NotesState): boolean {
  const { delivered, commonIndex } = abandoned;
  const index = delivered.notes === null ? 0 : lastUserEditIndex(delivered.notes, note);
  // Only an entry that the earlier laptop knew to be committed has a stamp that this one can predict.
  const wasCommitted = branchesOf(abandoned).some(({ from }) => index <= mergedPartIn(surviving, from).index);
  if (index <= commonIndex || !wasCommitted) return false;
  const aliases = logVector(abandoned, index);
  const theirs = surviving.find(note)?.vector ?? null;
  if (aliases === null || theirs === null) return false;
  return ![...aliases].some(([writer, step]) => step > commonIndex && hasSeen(theirs, { writer, step }));
}
