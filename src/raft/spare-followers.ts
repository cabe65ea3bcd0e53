import type { Core, Leader } from './core.ts';
import type { Progress } from './progress.ts';

/**
 * A commit needs only a quorum, so under load the followers that the last commit did not need (the spares) receive their
 * entries in batches. This saves each of them a message, a sync and a response per command. With one command in flight, a
 * three-member cluster has 7.5 wake-ups per command, compared with 10 in release 0.2, which did not batch.
 *
 * The first entry after an idle period goes to everyone immediately. The last batch doubles as the commit notice, so a spare
 * applies the last command as early as the others. If a follower in the quorum stalls, a spare completes the quorum with its
 * next batch and the two swap places.
 */

/** Call this after the commit index advances. */
export function findSpareFollowers({ commitIndex }: Core, leader: Leader): void {
  for (const progress of leader.peers.values()) progress.isSpare = progress.matchIndex < commitIndex;
}

/** Returns when the entries held for this follower must be sent, or null if they are not being held. */
export function heldUntilMs(core: Core, leader: Leader, progress: Progress): number | null {
  const { log, nowMs } = core;
  const { isSpare, state, nextIndex, sentCommitIndex, ownCommandIndex, entriesSentAtMs } = progress;
  if (!isSpare || state !== 'replicating' || nextIndex > log.lastIndex) return null;
  // Don't delay a proposer waiting for its commit, or a configuration or transfer after which this leader may step down.
  const isAwaited = sentCommitIndex < Math.max(ownCommandIndex, log.configurationIndex) || leader.transfer !== null;
  const isCommitNoticeDue = core.commitIndex === log.lastIndex && nowMs >= leader.commitNoticeDueMs;
  if (isAwaited || isCommitNoticeDue || leader.broadcastDue) return null;
  const untilMs = entriesSentAtMs + core.timing.spareBatchMs;
  return nowMs < untilMs ? untilMs : null;
}
