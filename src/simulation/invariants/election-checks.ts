import { violated } from '../shared/violation.ts';
import { isQuorum, membersOf } from './quorums.ts';
import type { MemberId, TraceEvent } from '../../raft/types.ts';
import type { PersistEffect } from '../hardware/disk.ts';
import type { Coverage } from '../shared/coverage.ts';
import type { GrantedVote, ObservedMember } from './observed-member.ts';

/** Remembers a granted vote, with the end of the voter's log at that moment. */
export function recordVote({ grantedVotes, log }: ObservedMember, event: TraceEvent): void {
  if (event.type !== 'vote' || !event.granted || event.preVote) return;
  const lastTerm = log.termAt(log.lastIndex) ?? 0;
  grantedVotes.set(event.term, { candidate: event.candidate, lastIndex: log.lastIndex, lastTerm });
}

/**
 * Checks that a new leader is the only one in its term, has persisted its vote for itself, and holds all committed
 * entries.
 */
export function checkElected(
  leader: ObservedMember,
  term: number,
  persist: PersistEffect | null,
  observed: ReadonlyMap<MemberId, ObservedMember>,
  coverage: Coverage,
): void {
  leader.ledger.recordLeader(leader.id, term);
  const { hardState } = leader.disk;
  if (hardState.term < term || hardState.votedFor !== leader.id)
    violated('durable-before-sent', `${leader.id} leads term ${term} before its own vote is durable`);
  // The log before the leader's own first entry.
  const lastIndex = (persist?.entries[0]?.index ?? leader.log.lastIndex + 1) - 1;
  checkVotes(leader, term, lastIndex, observed);
  leader.matchIndexes = new Map();
  leader.heartbeatsDueMs.clear();
  coverage.count('elections');
  for (const other of observed.values()) {
    if (other.isRunning && other.role === 'leader' && other !== leader && other.ledger === leader.ledger)
      coverage.count('two leaders at the same time');
  }
  // A candidate that slept may win an old term late. Entries that later terms committed are not expected in its log.
  const last = leader.ledger.committedBefore(term);
  const snapshotIndex = leader.disk.snapshot?.metadata.index ?? 0;
  if (last > snapshotIndex && leader.log.termAt(last) !== leader.ledger.at(last)?.term)
    violated('leader-completeness', `${leader.id} leads term ${term} without the committed entry ${last}`);
}

/** Checks that the leader was elected by a quorum, and that none of its voters had a more up-to-date log. */
function checkVotes(
  leader: ObservedMember,
  term: number,
  lastIndex: number,
  observed: ReadonlyMap<MemberId, ObservedMember>,
): void {
  const { id, log } = leader;
  const voteOf = (voter: MemberId): GrantedVote | null => {
    const vote = observed.get(voter)?.grantedVotes.get(term);
    return vote?.candidate === id ? vote : null;
  };
  const { configuration } = log.configuration;
  if (!isQuorum(configuration, (voter) => voter === id || voteOf(voter) !== null))
    violated('elected-by-a-quorum', `${id} leads term ${term} without the votes of a quorum`);
  const lastTerm = log.termAt(lastIndex) ?? 0;
  for (const voter of membersOf(configuration)) {
    const vote = voteOf(voter);
    if (vote === null) continue;
    if (vote.lastTerm > lastTerm || (vote.lastTerm === lastTerm && vote.lastIndex > lastIndex))
      violated('elected-with-newest-log', `${voter} voted for ${id} in term ${term}, but its own log was ahead`);
  }
}
