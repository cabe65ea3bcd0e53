import type { Guests } from '../../membership/joining/guests.ts';
import type { ClusterIdentity } from '../../membership/peers/member-directory.ts';
import { walkRevisions } from '../../notes/revisions/versions.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { MergeWarning } from '../../notes/text/merge-warnings.ts';
import type { ClosedThread, NoteId } from '../../notes/types.ts';
import type { MemberId } from '../../raft/types.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';

export interface PastReader {
  readonly self: MemberId;
  readonly identity: Pick<ClusterIdentity, 'introduction'>;
  readonly consensus: Pick<NotesConsensus, 'status'>;
  readonly admissions: { readonly guests: Pick<Guests, 'find'> };
}

type NoteReader = PastReader & { readonly notes: Pick<NotesState, 'find'> };

interface VisiblePast {
  /** The first log entry whose effects may be shown. */
  readonly index: number;
  /** For closed threads and merge warnings, which have no log index. Null if the guest was admitted by release 0.10 or earlier. */
  readonly atMs: number | null;
}

const wholePast: VisiblePast = { index: 0, atMs: -Infinity };

/**
 * Where the past begins in this laptop's app: at its admission for a guest, and otherwise at the start. Everything that
 * shows the past asks this function. It is not secrecy, because the rest is on the guest's disk.
 */
export function visiblePast({ self, identity: { introduction }, consensus, admissions }: PastReader): VisiblePast {
  if (introduction === null) return wholePast;
  const { configurationIndex: index, atMs = null } = introduction;
  // Until a newcomer has applied its admission, it cannot tell whether it is a guest.
  const mayBeGuest = admissions.guests.find(self) !== undefined || consensus.status().appliedIndex < index;
  return mayBeGuest ? { index, atMs } : wholePast;
}

/** Returns those of a note's closed `threads` that are in the visible past. */
export function visibleThreads(
  reader: NoteReader,
  note: NoteId,
  threads: readonly ClosedThread[],
): readonly ClosedThread[] {
  if (threads.length === 0) return threads;
  const fromMs = visibleSinceMs(reader, note);
  return threads.filter(({ atMs }) => atMs >= fromMs);
}

/** Returns those of a note's merge `warnings` that have a side in the visible past. Each quotes what both sides wrote. */
export function visibleWarnings(
  reader: NoteReader,
  note: NoteId,
  warnings: readonly MergeWarning[],
): readonly MergeWarning[] {
  if (warnings.length === 0) return warnings;
  const fromMs = visibleSinceMs(reader, note);
  return warnings.filter(({ sides }) => sides.some(({ atMs }) => atMs >= fromMs));
}

function visibleSinceMs(reader: NoteReader, note: NoteId): number {
  const { index, atMs } = visiblePast(reader);
  return atMs ?? lastEditBefore(index, reader.notes, note) + 1;
}

/** Closing a thread is an edit, so no thread was closed between this time and the entry at `index`. */
function lastEditBefore(index: number, notes: Pick<NotesState, 'find'>, note: NoteId): number {
  const past = notes.find(note)?.past();
  for (const { revision } of past ? walkRevisions(past) : []) if (revision.index < index) return revision.atMs;
  return 0;
}
