import { membersOf } from './configuration.ts';
import { newElectionDeadlineMs } from './core.ts';
import { sendPreVoteProbes } from './election.ts';
import { unreachable } from './invariant.ts';
import { silentForMs } from './peer-contact.ts';
import type { Core, Leader } from './core.ts';
import type { Input, MessageBody } from './types.ts';

/**
 * Saves battery in an idle cluster. The leader sends rare heartbeats, and each one announces the time of the next one.
 * The followers extend their election timeouts by that time. No safety rule depends on timeouts.
 *
 * Any work restores normal timing. A follower with work also sends pre-vote requests to all voters. They wake the
 * leader. If the leader is gone, the voters have noticed this by the time this follower campaigns.
 */

/** Returns a long pause if nothing has happened for a while and all present members have the whole log. */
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

/** Announces a long pause in a heartbeat. */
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
  }
}

/** True if this input means work or changes a connection. Messages are checked by `isRequest`, after their epoch. */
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
