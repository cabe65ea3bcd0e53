import { violated } from '../shared/violation.ts';
import { isSameEntry } from './ledger.ts';
import { expectedDisposition } from './sessions.ts';
import type { CommittedEntry, MemberId, SnapshotMetadata } from '../../raft/types.ts';
import type { ObservedMember } from './observed-member.ts';

/** State machine safety: all members apply the same entries, in order, and each command once. */
export function checkApplied(member: ObservedMember, { entry, disposition }: CommittedEntry): void {
  if (entry.index !== member.lastAppliedIndex + 1)
    violated('applied-in-order', `${member.id} applied ${entry.index} after ${member.lastAppliedIndex}`);
  member.lastAppliedIndex = entry.index;
  const committed = member.ledger.at(entry.index);
  if (committed === undefined)
    violated('committed-is-durable', `${member.id} applied ${entry.index}, which is not committed`);
  if (!isSameEntry(committed, entry))
    violated(
      'state-machine-safety',
      `${member.id} applied ${entry.index} of term ${entry.term}; the committed entry has term ${committed.term}`,
    );
  if (entry.kind !== 'command') return;
  const last = member.sessions.get(entry.member);
  const expected = expectedDisposition(last, entry.sequence);
  if (disposition !== expected)
    violated(
      'applied-once',
      `${member.id}: command ${entry.sequence} of ${entry.member} after ${last} is ${disposition}, not ${expected}`,
    );
  if (disposition === 'apply') member.sessions.set(entry.member, entry.sequence);
}

/** Checks that a snapshot covers exactly the entries that the member has applied. `state` is the state machine's digest. */
export function checkSnapshotTaken(member: ObservedMember, snapshot: SnapshotMetadata, state: string): void {
  member.ledger.checkSnapshot(member.id, snapshot);
  if (snapshot.index !== member.lastAppliedIndex)
    violated(
      'snapshot-matches-log',
      `${member.id} takes a snapshot at ${snapshot.index}, but has applied ${member.lastAppliedIndex}`,
    );
  const sessions = new Map<MemberId, number>(snapshot.sessions);
  if (!isSameMap(sessions, member.sessions))
    violated('snapshot-matches-log', `the snapshot of ${member.id} at ${snapshot.index} has wrong client sessions`);
  member.ledger.setSessionsAt(snapshot.index, sessions);
  member.ledger.checkState(member.id, snapshot.index, state);
}

/** Checks that a snapshot's epoch and term are persisted before the snapshot itself, because a restart needs them. */
export function checkSnapshotStored({ id, disk, ledger }: ObservedMember, { index, term }: SnapshotMetadata): void {
  const { hardState } = disk;
  if (hardState.epoch !== ledger.epoch || hardState.term < term)
    violated('snapshot-matches-log', `${id} stores a snapshot at ${index} before its epoch and term are durable`);
}

/** Checks that installing a snapshot never takes a member back to an older state. */
export function checkSnapshotInstalled(member: ObservedMember, snapshot: SnapshotMetadata): void {
  if (snapshot.index < member.lastAppliedIndex)
    violated(
      'applied-in-order',
      `${member.id} installed a snapshot at ${snapshot.index} after it applied ${member.lastAppliedIndex}`,
    );
  if (member.log.termAt(snapshot.index) === snapshot.term) member.log.installSnapshot(snapshot, false);
  member.lastAppliedIndex = snapshot.index;
  member.sessions = new Map(member.ledger.sessionsAt(snapshot.index));
}

/** Checks that compaction only deletes entries covered by a durable snapshot. */
export function checkCompacted(member: ObservedMember, through: number): void {
  const { log, disk } = member;
  if (through > (disk.snapshot?.metadata.index ?? 0))
    violated('committed-is-durable', `${member.id} deletes its log up to ${through} without a snapshot`);
  log.compact(through - 1);
}

function isSameMap(a: ReadonlyMap<MemberId, number>, b: ReadonlyMap<MemberId, number>): boolean {
  return a.size === b.size && [...a].every(([key, value]) => b.get(key) === value);
}
