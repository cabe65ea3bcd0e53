import { quorumOf } from './configuration.ts';
import { beginTransfer } from './transfer.ts';
import type { Core, Leader } from './core.ts';

/**
 * A leader that is much slower than its followers hands over. Their timeouts have grown with its delays, so nobody else would
 * replace it. If all members are slow, the leader stays.
 */

const muchSlower = 4;
/** One large import must not cost an election. */
const stallsToHandOver = 3;
const stallsWithinMs = 30_000;

/** Call this at the start of a step. A step long after its time shows that the processor was busy with other things. */
export function noticePause(core: Core, wakeAtMs: number | null): void {
  const pauseMs = core.nowMs - (wakeAtMs ?? core.nowMs);
  if (!core.electionTimeout.isSignificant(pauseMs)) return;
  core.resumedAtMs = core.nowMs;
  core.electionTimeout.recordDelay('own', pauseMs, core.nowMs);
  countStall(core, pauseMs);
}

/** Call this before a write counts as durable. */
export function noticeSync(core: Core): void {
  const syncMs = core.nowMs - Math.max(core.effects.syncPendingSinceMs ?? core.nowMs, core.resumedAtMs);
  core.electionTimeout.recordSync(syncMs, core.nowMs);
  countStall(core, syncMs);
}

export function handOverIfSlow(core: Core): void {
  const { role } = core;
  if (role.type !== 'leader' || role.stalledAtMs.length === 0) return;
  if (areFollowersSlow(core, role)) role.stalledAtMs = [];
  if (role.transfer !== null || role.stalledAtMs.length < stallsToHandOver) return;
  role.stalledAtMs = [];
  beginTransfer(core, role, null, null);
}

/** Follows one entry at a time to the disks of a quorum. Answers to heartbeats would not show a slow disk. */
function areFollowersSlow({ log, self, timing, nowMs, resumedAtMs }: Core, leader: Leader): boolean {
  const storedIndex = quorumOf(log.configuration).agreed((voter) =>
    voter === self ? Infinity : (leader.peers.get(voter)?.matchIndex ?? 0),
  );
  if (storedIndex >= leader.timedEntry.index) leader.timedEntry = { index: log.lastIndex, sinceMs: nowMs };
  return nowMs - Math.max(leader.timedEntry.sinceMs, resumedAtMs) > 2 * timing.heartbeatMs;
}

function countStall({ role, electionTimeout, timing, nowMs }: Core, delayMs: number): void {
  if (!electionTimeout.isSignificant(delayMs)) return;
  const usualMs = Math.max(timing.heartbeatMs, electionTimeout.delayMs('others', nowMs));
  if (role.type !== 'leader' || delayMs < muchSlower * usualMs) return;
  const earlier = role.stalledAtMs.filter((atMs) => nowMs - atMs < stallsWithinMs);
  role.stalledAtMs = [...earlier, nowMs];
}
