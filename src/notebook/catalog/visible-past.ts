import type { Guests } from '../../membership/joining/guests.ts';
import type { ClusterIdentity } from '../../membership/peers/member-directory.ts';
import type { MemberId } from '../../raft/types.ts';
import type { NotesConsensus } from '../../replica/raft/notes-consensus.ts';

export interface PastReader {
  readonly self: MemberId;
  readonly identity: Pick<ClusterIdentity, 'introduction'>;
  readonly consensus: Pick<NotesConsensus, 'status'>;
  readonly admissions: { readonly guests: Pick<Guests, 'find'> };
}

interface VisiblePast {
  /** The first log entry whose effects may be shown. */
  readonly index: number;
  /** For closed threads, which have no log index. Null if the guest was admitted by release 0.10 or earlier. */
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
