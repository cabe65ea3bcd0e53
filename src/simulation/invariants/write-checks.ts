import { violated } from '../shared/violation.ts';
import { isDurable } from './observed-member.ts';
import type { MemberId, Message } from '../../raft/types.ts';
import type { PersistEffect } from '../hardware/disk.ts';
import type { Coverage } from '../shared/coverage.ts';
import type { ObservedMember } from './observed-member.ts';

/** Checks a requested disk write, and updates the shadow log. */
export function checkWrite(member: ObservedMember, effect: PersistEffect, coverage: Coverage): void {
  const { log } = member;
  const term = Math.max(member.term, effect.hardState?.term ?? 0);
  if (effect.resetTo !== null) {
    // The disk may already have a newer snapshot, which the core does not know yet.
    const snapshot = member.disk.snapshots.get(effect.resetTo.index)?.metadata;
    if (snapshot?.term !== effect.resetTo.term)
      violated('committed-is-durable', `${member.id} deletes its log without a snapshot`);
    checkNoCommittedEntryDropped(member, effect.resetTo.index + 1, term);
    log.installSnapshot(snapshot, true);
  }
  if (effect.truncateFrom !== null) {
    coverage.count('truncations');
    checkNoCommittedEntryDropped(member, effect.truncateFrom, term);
    if (log.configuration.index >= effect.truncateFrom) coverage.count('configurations rolled back');
    log.truncate(effect.truncateFrom);
  }
  for (const entry of effect.entries) {
    const previousTerm = log.termAt(entry.index - 1);
    if (entry.index !== log.lastIndex + 1 || previousTerm === undefined)
      violated('log-matching', `${member.id} appends entry ${entry.index} after entry ${log.lastIndex}`);
    member.ledger.checkEntry(member.id, entry, previousTerm);
    log.append(entry);
  }
  if (effect.hardState !== null) checkHardState(member, effect.hardState);
}

function checkHardState({ id, disk }: ObservedMember, next: NonNullable<PersistEffect['hardState']>): void {
  const before = disk.hardState;
  if (next.term < before.term) violated('term-never-decreases', `${id} writes term ${next.term} after ${before.term}`);
  if (next.epoch < before.epoch)
    violated('epochs-are-separate', `${id} writes epoch ${next.epoch} after ${before.epoch}`);
  if (next.commitIndex < before.commitIndex)
    violated('commit-never-decreases', `${id} writes commit index ${next.commitIndex} after ${before.commitIndex}`);
  if (next.term === before.term && before.votedFor !== null && next.votedFor !== before.votedFor)
    violated('one-vote-per-term', `${id} changes its vote in term ${next.term}`);
}

/** Checks that a member never drops a committed entry from its log. */
function checkNoCommittedEntryDropped(member: ObservedMember, from: number, term: number): void {
  // Entries that a leader of a later term committed do not count: for a leader of this term, they were not committed yet.
  if (from > member.ledger.committedBefore(term + 1)) return;
  const committed = member.ledger.at(from);
  if (committed !== undefined && member.log.termAt(from) === committed.term)
    violated('committed-is-durable', `${member.id} drops the committed entry ${from}`);
}

/** Checks that the sender has persisted any term, vote or entries that a message relies on. */
export function checkSent(member: ObservedMember, to: MemberId, message: Message): void {
  const { hardState } = member.disk;
  const { type, term } = message;
  const hasTerm = hardState.term >= term;
  let isDurableNow = true;
  if (type === 'vote-request' || (type === 'vote-response' && message.granted)) {
    const candidate = type === 'vote-request' ? member.id : to;
    isDurableNow = hardState.term > term || (hardState.term === term && hardState.votedFor === candidate);
    const vote = member.votes.get(term);
    if (vote !== undefined && vote !== candidate)
      violated('one-vote-per-term', `${member.id} voted for ${vote} and for ${candidate} in term ${term}`);
    member.votes.set(term, candidate);
  } else if (type === 'append-accepted') {
    isDurableNow = hasTerm && (member.term > term || isDurable(member, message.matchIndex));
  } else if (type === 'append-request' || type === 'timeout-now' || type === 'snapshot-offer') {
    isDurableNow = hasTerm;
  }
  if (!isDurableNow)
    violated('durable-before-sent', `${member.id} sent a ${type} of term ${term} before its disk write was done`);
}
