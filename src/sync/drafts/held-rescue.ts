/** A rejoin rescues a permanently deleted note into a held note, which no existing visitor link shares until someone decides so. */
import { derivedId } from '../../notes/stamps/lines.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { hasSeen, type Stamp, type VersionVector } from '../../notes/stamps/version-vector.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import { withForkedWriter } from './abandoned-version.ts';

/** The mark is in the ID, so it reaches each host with the text. */
export const heldPrefix = 'de1e7ed0';

/** @param rescueId the ID that an ordinary rescue would use */
export function asHeldId(rescueId: NoteId): NoteId {
  return heldPrefix + rescueId.slice(heldPrefix.length);
}

/** A writer that never writes. It marks a note whose ID lacks the prefix, and also reaches each host with the text. */
const holdMark = 'held';

export function withHoldMark(version: StampedNote): StampedNote {
  // The newest step must remain the last one.
  return { ...version, vector: new Map([[holdMark, 1], ...version.vector]) };
}

export function hasHoldMark(vector: VersionVector | null | undefined): boolean {
  return vector?.has(holdMark) === true;
}

/** Returns a version of `former` as a draft of `held`, in which the log never made the same steps. */
export function heldVersion(
  version: StampedNote,
  { former, held }: { readonly former: NoteId; readonly held: NoteId },
  notes: Pick<NotesState, 'logWriter' | 'tombstone' | 'vector'>,
): StampedNote {
  const writer = notes.logWriter ?? '';
  const renamed = (each: StampedNote) => withForkedWriter(each, { writer, step: 0 }, derivedId(writer, former));
  const draft = renamed(version);
  const purged = renamed({ ...version, vector: notes.tombstone(former).vector }).vector;
  // A replaced line that the held note has not seen would become part of its history.
  const wouldReturn = (stamp: Stamp) => hasSeen(purged, stamp) && !hasSeen(notes.vector(held) ?? new Map(), stamp);
  return { ...draft, earlier: draft.earlier.filter(({ stamp }) => !wouldReturn(stamp)) };
}
