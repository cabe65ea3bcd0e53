import { isVoter } from './configuration.ts';
import { limits } from './limits.ts';
import type { Core, Leader } from './core.ts';

/**
 * The leader of a large cluster pauses after it has sent something, and then sends all news together. Otherwise each
 * keystroke would cost every member a message, a disk write and an answer. The first entry after a quiet time leaves at
 * once, and so does each new round.
 */

/** Returns the length of the pause: 0 up to nine members, and about 100 ms with 40. */
export function batchPauseMs({ timing }: Core, { peers }: Leader): number {
  const extraPeers = Math.max(0, peers.size + 1 - limits.smallCluster);
  return Math.min(timing.heartbeatMs, extraPeers * limits.batchPausePerPeerMs);
}

/** True if the news of this step must wait. Remembers that they do. */
export function holdsBack(core: Core, leader: Leader): boolean {
  const isPausing = !leader.broadcastDue && core.nowMs < leader.batch.pauseEndsAtMs;
  // A leader that has lost its vote steps down right after the commit, and must report that commit first.
  leader.batch.isHeld = isPausing && isVoter(core.log.configuration, core.self);
  return leader.batch.isHeld;
}
