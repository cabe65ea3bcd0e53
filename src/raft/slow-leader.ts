import { quorumOf } from './configuration.ts';
import { beginTransfer } from './transfer.ts';
import type { Core, Leader } from './core.ts';

/**
 * Transfers leadership away from a leader that is much slower than its followers. Their timeouts adapt to its delays, so they
 * would never replace it themselves. If every member is slow, the leader keeps its role.
 */

const stallFactor = 4;
/** A one-off stall, such as a large import, should not trigger an election. */
const stallsToHandOver = 3;
const stallsWithinMs = 30_000;

/** Call this at the start of a step. If the step runs long after it was due, the CPU was busy with something else. */
export function noticePause(core: Core, wakeAtMs: number | null): void {
  const pauseMs = core.nowMs - (wakeAtMs ?? core.nowMs);
  if (!core.electionTimeout.isSignificant(pauseMs)) return;
  core.resumedAtMs = core.nowMs;
  core.electionTimeout.recordDelay('own', pauseMs, core.nowMs);
  countStall(core, pauseMs);
}

/** Call this before marking a write as durable. */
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

/** Times how long one sampled entry takes to reach a quorum's disks. Heartbeat responses would not reveal a slow disk. */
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
  if (role.type !== 'leader' || delayMs < stallFactor * usualMs) return;
  const earlier = role.stalledAtMs.filter((atMs) => nowMs - atMs < stallsWithinMs);
  role.stalledAtMs = [...earlier, nowMs];
}
