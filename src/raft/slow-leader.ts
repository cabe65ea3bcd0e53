import { beginTransfer } from './transfer.ts';
import type { Core } from './core.ts';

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
  if (core.role.type !== 'leader' || !core.patience.matters(pauseMs)) return;
  core.role.resumedAtMs = core.nowMs;
  metOwnDelay(core, pauseMs);
}

/** Call this before a write counts as durable. */
export function noticeSync(core: Core): void {
  metOwnDelay(core, core.nowMs - (core.effects.syncPendingSinceMs ?? core.nowMs));
}

export function handOverIfSlow(core: Core): void {
  const { role } = core;
  if (role.type !== 'leader' || role.transfer !== null || role.stalledAtMs.length < stallsToHandOver) return;
  role.stalledAtMs = [];
  beginTransfer(core, role, null, null);
}

function metOwnDelay({ role, patience, timing, nowMs }: Core, delayMs: number): void {
  if (!patience.matters(delayMs)) return;
  patience.met('own', delayMs, nowMs);
  const usualMs = Math.max(timing.heartbeatMs, patience.delayMs('others', nowMs));
  if (role.type !== 'leader' || delayMs < muchSlower * usualMs) return;
  // A pause also delays the sync that runs meanwhile. Both are one stall.
  const earlier = role.stalledAtMs.filter((atMs) => nowMs - atMs < stallsWithinMs && nowMs - atMs >= delayMs / 2);
  role.stalledAtMs = [...earlier, nowMs];
}
