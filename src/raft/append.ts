import { commitTo } from './commit.ts';
import { isVoter } from './configuration.ts';
import { appendToLog, newElectionDeadlineMs, truncateLog } from './core.ts';
import { leaderLost } from './election.ts';
import { becomeFollower } from './roles.ts';
import { asLogIndex, asTerm } from './types.ts';
import type { Acknowledgement, Core, Follower } from './core.ts';
import type { LogEntry, LogIndex, MemberId, MessageBody, MessageOf } from './types.ts';

/** Handles AppendEntries on a follower (§5.3, figure 2). */

/** @returns how this request violates the protocol, or null if it is valid */
export function receiveAppendRequest(core: Core, from: MemberId, message: MessageOf<'append-request'>): string | null {
  const uncompacted = withoutCompacted(core, message);
  const request = withoutCommandsIfDiskFull(core, uncompacted);
  const conflict = firstConflict(core, request.entries);
  const contradictsCommitted =
    (conflict !== null && conflict <= core.commitIndex) ||
    (request.previousIndex <= core.commitIndex && core.log.termAt(request.previousIndex) !== request.previousTerm);
  if (contradictsCommitted) return 'a conflict with a committed entry';

  const otherLeader = followLeader(core, from, message.nextMs ?? 0);
  if (otherLeader !== null) return otherLeader;
  if (core.log.termAt(request.previousIndex) === request.previousTerm) {
    core.verdict = message.entries.length === 0 ? 'heartbeat-accepted' : 'entries-accepted';
    if (request.entries.length < uncompacted.entries.length) core.verdict = 'disk-full';
    accept(core, from, request, conflict);
  } else {
    core.verdict = request.previousIndex > core.log.lastIndex ? 'entry-missing' : 'term-differs';
    reject(core, from, request);
  }
  return null;
}

/** Rejects a request from an older term, so that its sender learns the newer term and steps down (§5.1). */
export function rejectOldTerm(core: Core, from: MemberId, rejectedIndex: LogIndex): void {
  core.effects.send(from, {
    type: 'append-rejected',
    term: core.term,
    rejectedIndex,
    conflictIndex: asLogIndex(0),
    conflictTerm: asTerm(0),
    // Use round 0: the receiver may be leading the new term by now, where its old round number is meaningless.
    round: 0,
  });
}

/**
 * Recognises this term's leader, even if this member's configuration is outdated and does not include it.
 *
 * @param nextMs the announced delay until the leader's next heartbeat, or 0 for the normal interval
 * @returns why `leader` cannot lead this term, or null
 */
export function followLeader(core: Core, leader: MemberId, nextMs: number): string | null {
  if (core.role.type === 'leader') return 'a second leader in this term';
  if (core.role.type === 'follower' && core.role.leader !== null && core.role.leader !== leader) {
    return 'a second leader in this term';
  }
  if (core.role.type !== 'follower' || core.role.leader !== leader) becomeFollower(core, core.term, leader);
  if (core.role.type !== 'follower') return null;
  core.role.heardFromLeaderAtMs = core.nowMs;
  core.newerTerms.ledAtMs = core.nowMs;
  core.lostLeader = null;
  const { heartbeatMs, idleHeartbeatMs } = core.timing;
  core.role.extraPauseMs = Math.max(0, Math.min(nextMs, idleHeartbeatMs) - heartbeatMs);
  const { awaitedLeader: awaited, term, nowMs } = core;
  if (awaited?.member === leader && awaited.term === term)
    core.electionTimeout.recordDelay('others', nowMs - awaited.sinceMs, nowMs);
  core.awaitedLeader = { member: leader, term, sinceMs: nowMs + core.role.extraPauseMs };
  core.role.electionDeadlineMs = newElectionDeadlineMs(core) + core.role.extraPauseMs;
  return null;
}

/** Drops the entries that this member has compacted. They are committed, so they are the same on every member. */
function withoutCompacted(core: Core, message: MessageOf<'append-request'>): MessageOf<'append-request'> {
  const { baseIndex } = core.log;
  const skipped = baseIndex - message.previousIndex;
  if (skipped <= 0) return message;
  const atBase = message.entries[skipped - 1];
  const previousTerm = atBase?.term ?? core.log.termAt(baseIndex) ?? message.previousTerm;
  return { ...message, previousIndex: baseIndex, previousTerm, entries: message.entries.slice(skipped) };
}

/**
 * When the disk is full, drops the first new command and everything after it. Space is reserved for no-op and configuration
 * entries, which are few and small, so that elections and membership changes still work.
 */
function withoutCommandsIfDiskFull(core: Core, message: MessageOf<'append-request'>): MessageOf<'append-request'> {
  if (core.diskSpace.entries) return message;
  const end = message.entries.findIndex(
    ({ kind, index, term }) => kind === 'command' && core.log.termAt(index) !== term,
  );
  return end === -1 ? message : { ...message, entries: message.entries.slice(0, end) };
}

function accept(core: Core, leader: MemberId, message: MessageOf<'append-request'>, conflict: LogIndex | null): void {
  // Only a conflict truncates the log: a late or repeated request may end before the end of the log.
  if (conflict !== null) truncateLog(core, conflict);
  appendToLog(
    core,
    message.entries.filter((entry) => entry.index > core.log.lastIndex),
  );
  const matchedIndex = asLogIndex(message.previousIndex + message.entries.length);
  acknowledge(core, leader, message, matchedIndex);
  // Entries after the last match may be left over from another leader.
  commitTo(core, asLogIndex(Math.min(message.leaderCommit, matchedIndex)));
  if (hasLeaderLeft(core, leader, message.leaderCommit)) leaderLost(core);
}

/** True if the leader has committed its own removal and is about to go silent. False when replaying an old removal. */
function hasLeaderLeft(core: Core, leader: MemberId, leaderCommit: LogIndex): boolean {
  const { configurationIndex, configuration } = core.log;
  if (configurationIndex === 0 || configurationIndex > core.commitIndex || core.commitIndex < leaderCommit)
    return false;
  const [entry] = core.log.slice(configurationIndex, configurationIndex);
  const lostItsVote =
    entry?.kind === 'configuration' &&
    entry.changes.some(({ type, member }) => (type === 'remove' || type === 'demote') && member === leader);
  return lostItsVote && !isVoter(configuration, leader);
}

/** Acknowledges the entries up to `matchedIndex` once they are durable. */
function acknowledge(core: Core, leader: MemberId, message: MessageOf<'append-request'>, matchedIndex: LogIndex): void {
  const { role } = core;
  if (role.type !== 'follower') return;
  const { round } = message;
  const durableMatch = asLogIndex(Math.min(matchedIndex, core.log.durableIndex));
  if (message.entries.length === 0 && isRepeatedAnswer(core, role, { round, matchIndex: durableMatch })) return;
  // A heartbeat is answered immediately, for the durable entries only. A slow disk must not look like a lost
  // connection.
  const canAnswerNow = message.entries.length === 0 || durableMatch === matchedIndex;
  if (canAnswerNow && core.effects.isTermDurable(core)) {
    role.answered = { round, matchIndex: durableMatch };
    core.effects.send(leader, appendAccepted(core, role.answered));
  } else {
    role.promised = { round, matchIndex: matchedIndex };
    core.effects.sendOnceDurable(leader, appendAccepted(core, role.promised));
  }
}

/** Builds a successful AppendEntries response, including the status flags that the leader needs. */
export function appendAccepted(
  { term, diskSpace, isResting }: Core,
  { matchIndex, round }: Acknowledgement,
): MessageBody {
  const condition = {
    ...(diskSpace.entries ? {} : { full: true as const }),
    ...(isResting ? { resting: true as const } : {}),
  };
  return { type: 'append-accepted', term, matchIndex, round, ...condition };
}

/**
 * True if the request was only a commit notice and the response would tell the leader nothing new. Skipping it saves a quarter
 * of all messages. Any request that needs a response (a heartbeat, a read, a new `Progress`) starts a new round, and a lost
 * response is covered by the next heartbeat's.
 */
function isRepeatedAnswer(core: Core, role: Follower, answer: Acknowledgement): boolean {
  // The promised answer was sent when its entries became durable.
  if (role.promised !== null && role.promised.matchIndex <= core.log.durableIndex) {
    role.answered = role.promised;
    role.promised = null;
  }
  return role.answered !== null && answer.round <= role.answered.round && answer.matchIndex <= role.answered.matchIndex;
}

/** Suggests the last position that may match: at or before the requested position, and with no newer term (§5.3). */
function reject(core: Core, leader: MemberId, message: MessageOf<'append-request'>): void {
  const conflictIndex = core.log.lastAtOrBefore(message.previousIndex, message.previousTerm);
  core.effects.send(leader, {
    type: 'append-rejected',
    term: core.term,
    rejectedIndex: message.previousIndex,
    conflictIndex,
    conflictTerm: core.log.termAt(conflictIndex) ?? asTerm(0),
    round: message.round,
  });
}

/** Returns the index of the first entry whose term conflicts with the local log. */
function firstConflict(core: Core, entries: readonly LogEntry[]): LogIndex | null {
  const conflict = entries.find((entry) => {
    const term = core.log.termAt(entry.index);
    return term !== null && term !== entry.term;
  });
  return conflict?.index ?? null;
}
