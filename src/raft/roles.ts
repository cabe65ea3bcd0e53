import { membersOf } from './configuration.ts';
import { appendToLog, leaderOf, mayCampaign, newElectionDeadlineMs, nextTerm } from './core.ts';
import { invariant } from './invariant.ts';
import { Progress } from './progress.ts';
import { SessionTable } from './sessions.ts';
import { asLogIndex } from './types.ts';
import type { Core, Follower } from './core.ts';
import type { MemberId, Term } from './types.ts';

/** Role and term transitions (figure 4). */

/** Follows `leader`, or waits for a leader if null. Only a newer term resets the vote. */
export function becomeFollower(core: Core, term: Term, leader: MemberId | null): void {
  invariant(term >= core.term, 'terms never decrease');
  if (term > core.term) {
    core.term = term;
    core.votedFor = null;
  }
  const { role } = core;
  if (role.type === 'leader') core.newerTerms.ledAtMs = core.nowMs;
  // Only a leader or a granted vote extends the election timeout. A newer term alone does not.
  core.role = newFollower(leader, role.type === 'leader' ? newElectionDeadlineMs(core) : role.electionDeadlineMs);
  traceRole(core);
}

/** Creates the state of a follower that has not yet heard from `leader`. */
export function newFollower(leader: MemberId | null, electionDeadlineMs: number): Follower {
  return {
    type: 'follower',
    leader,
    heardFromLeaderAtMs: null,
    extraPauseMs: 0,
    electionDeadlineMs,
    successor: null,
    ignoredVoteRequest: null,
    answered: null,
    promised: null,
  };
}

export function becomePreCandidate(core: Core): void {
  invariant(mayCampaign(core), 'only a voter campaigns');
  const { role, timing, nowMs } = core;
  const unansweredSinceMs = role.type === 'pre-candidate' && role.votes.size === 1 ? role.unansweredSinceMs : nowMs;
  // A member that is alone saves battery: see `idle-cluster.ts`.
  const extraPauseMs = nowMs - unansweredSinceMs >= timing.aloneAfterMs ? timing.idleHeartbeatMs : 0;
  core.role = {
    type: 'pre-candidate',
    votes: new Map([[core.self, true]]),
    unansweredSinceMs,
    electionDeadlineMs: newElectionDeadlineMs(core) + extraPauseMs,
  };
  traceRole(core);
}

/**
 * Starts a new term. The term and the vote for itself are persisted together (§5.2).
 *
 * @param isTransfer the leader asked for this campaign, so no pre-vote is necessary
 */
export function becomeCandidate(core: Core, isTransfer: boolean): void {
  invariant(mayCampaign(core), 'only a voter campaigns');
  const hasAsked = core.role.type === (isTransfer ? 'follower' : 'pre-candidate');
  invariant(hasAsked || !core.extensions.preVote, 'a pre-vote comes before a campaign');
  core.term = nextTerm(core.term);
  core.votedFor = core.self;
  // The candidate's own vote counts only once durable. Otherwise a sole voter could lead a term and forget it in a crash.
  core.role = { type: 'candidate', votes: new Map(), electionDeadlineMs: newElectionDeadlineMs(core) };
  traceRole(core);
}

/** Starts the term with a no-op, so that entries from earlier terms can be committed (§5.4.2, §8). */
export function becomeLeader(core: Core): void {
  invariant(core.role.type === 'candidate', 'only a candidate becomes leader');
  const firstIndex = asLogIndex(core.log.lastIndex + 1);
  const round = 1;
  const peers = new Map<MemberId, Progress>();
  for (const member of membersOf(core.log.configuration)) {
    if (member !== core.self) peers.set(member, new Progress(firstIndex, round, core.nowMs));
  }
  core.role = {
    type: 'leader',
    term: core.term,
    peers,
    firstIndex,
    sinceMs: core.nowMs,
    round,
    broadcastDue: true,
    broadcast: { round, atMs: core.nowMs, lastIndex: firstIndex, commitIndex: core.commitIndex },
    heartbeatDueMs: core.nowMs + core.timing.heartbeatMs,
    pauseMs: core.timing.heartbeatMs,
    active: { atMs: core.nowMs, lastIndex: firstIndex },
    commitNoticeDueMs: Infinity,
    committedAtMs: -Infinity,
    sessionsAtEnd: sessionsAtEndOfLog(core),
    reads: [],
    readRound: 0,
    changes: new Map(),
    transfer: null,
    presenceCheckDue: false,
    presenceRound: null,
    nextTransferAtMs: core.nowMs,
    stalledAtMs: [],
    timedEntry: { index: firstIndex, sinceMs: core.nowMs },
  };
  traceRole(core);
  appendToLog(core, [{ kind: 'no-op', index: firstIndex, term: core.term }]);
}

function sessionsAtEndOfLog(core: Core): SessionTable {
  const sessions = new SessionTable(core.sessions.snapshot());
  for (const entry of core.log.slice(asLogIndex(core.appliedIndex + 1), core.log.lastIndex)) {
    if (entry.kind === 'command') sessions.admit(entry.member, entry.sequence);
  }
  return sessions;
}

function traceRole(core: Core): void {
  core.effects.trace({ type: 'role', role: core.role.type, term: core.term, leader: leaderOf(core) });
}
