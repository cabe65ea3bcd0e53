import { membersOf } from './configuration.ts';
import { newElectionDeadlineMs } from './core.ts';
import { sendPreVoteProbes } from './election.ts';
import { unreachable } from './invariant.ts';
import { silentForMs } from './peer-contact.ts';
import type { Core, Leader } from './core.ts';
import type { Input, MessageBody } from './types.ts';

/**
 * Saves battery in an idle cluster. The leader sends infrequent heartbeats, each announcing when the next is due, and
 * followers extend their election timeouts to match. A member whose pre-votes nobody answers repeats them as
 * infrequently. Safety never depends on timeouts.
 *
 * Any activity restores normal timing. A follower with work to do also sends pre-vote requests to all voters. These wake the
 * leader or, if it is gone, ensure that the voters have noticed by the time the follower campaigns.
 */

/** Returns the heartbeat interval, which is long if the cluster is idle and every reachable member has the whole log. */
export function heartbeatPauseMs(core: Core, leader: Leader): number {
  const { timing, log, nowMs } = core;
  if (leader.active.lastIndex !== log.lastIndex) leader.active = { atMs: nowMs, lastIndex: log.lastIndex };
  const isIdle =
    nowMs - leader.active.atMs >= timing.idleAfterMs &&
    core.commitIndex === log.lastIndex &&
    leader.transfer === null &&
    membersOf(log.configuration).every((member) => {
      const progress = leader.peers.get(member);
      return (
        progress === undefined ||
        progress.matchIndex === log.lastIndex ||
        silentForMs(core, leader, member) >= timing.electionTimeoutMs
      );
    });
  return isIdle ? timing.idleHeartbeatMs : timing.heartbeatMs;
}

/** Returns the heartbeat field that announces a longer interval. */
export function announcedPause({ timing }: Core, { pauseMs }: Leader): { readonly nextMs?: number } {
  return pauseMs > timing.heartbeatMs ? { nextMs: pauseMs } : {};
}

/** Restores normal timing. */
export function wakeUp(core: Core): void {
  const { role, timing, nowMs } = core;
  if (role.type === 'leader') {
    role.active = { ...role.active, atMs: nowMs };
    role.heartbeatDueMs = Math.min(role.heartbeatDueMs, nowMs + timing.heartbeatMs);
    if (role.pauseMs > timing.heartbeatMs) role.heartbeatDueMs = nowMs;
  } else if (role.type === 'follower' && role.extraPauseMs > 0) {
    role.extraPauseMs = 0;
    role.heardFromLeaderAtMs = role.heardFromLeaderAtMs === null ? null : nowMs;
    role.electionDeadlineMs = Math.min(role.electionDeadlineMs, newElectionDeadlineMs(core));
    sendPreVoteProbes(core);
  } else if (role.type === 'pre-candidate') {
    if (nowMs - role.unansweredSinceMs >= timing.aloneAfterMs)
      role.electionDeadlineMs = Math.min(role.electionDeadlineMs, newElectionDeadlineMs(core));
    role.unansweredSinceMs = nowMs;
  }
}

/** Whether an input is new work or a connection change. Messages use `isRequest` instead, after the epoch check. */
export function isWork(input: Input): boolean {
  switch (input.type) {
    case 'propose':
      return input.commands.length > 0;
    case 'change':
    case 'transfer':
    case 'read':
    case 'rest':
    case 'peer-connected':
    case 'peer-disconnected':
      return true;
    case 'tick':
    case 'message':
    case 'withdraw':
    case 'persist-commit-index':
    case 'disk-space':
    case 'withhold':
    case 'compact':
    case 'snapshot-taken':
    case 'snapshot-received':
    case 'snapshot-send-failed':
    case 'forget':
    case 'persisted':
      return false;
    default:
      return unreachable(input);
  }
}

export function isRequest({ type }: MessageBody): boolean {
  return (
    type === 'propose' ||
    type === 'change-request' ||
    type === 'transfer-request' ||
    type === 'read-request' ||
    type === 'pre-vote-request' ||
    type === 'vote-request'
  );
}
