import type { Core, Leader } from './core.ts';
import type { Progress } from './progress.ts';

/**
 * A commit needs only a quorum. While commands follow each other closely, the followers that the last commit did not need get
 * their entries in batches. This saves them a message, a sync and an answer for each command. With one command in flight, three
 * members wake up 7.5 times for each command, and 10 times in release f61add3, which has no such batches.
 *
 * The first entry after a quiet time goes to everyone at once. The last batch replaces the commit notice, so a spare follower
 * applies the last command as early as the others. If a needed follower stalls, a spare one completes the quorum with its next
 * batch, and the two change places.
 */

/** To be called when the commit index has risen. */
export function findSpareFollowers({ commitIndex }: Core, leader: Leader): void {
  for (const progress of leader.peers.values()) progress.isSpare = progress.matchIndex < commitIndex;
}

/** Returns when the entries that wait for this follower must leave. Null: they do not wait. */
export function heldUntilMs(core: Core, leader: Leader, progress: Progress): number | null {
  const { log, nowMs } = core;
  const { isSpare, state, nextIndex, sentCommitIndex, ownCommandIndex, entriesSentAtMs } = progress;
  if (!isSpare || state !== 'replicating' || nextIndex > log.lastIndex) return null;
  // An author waits for the commit of its command, and this leader may step down after a configuration or a transfer.
  const isAwaited = sentCommitIndex < Math.max(ownCommandIndex, log.configurationIndex) || leader.transfer !== null;
  const isCommitNoticeDue = core.commitIndex === log.lastIndex && nowMs >= leader.commitNoticeDueMs;
  if (isAwaited || isCommitNoticeDue || leader.broadcastDue) return null;
  const untilMs = entriesSentAtMs + core.timing.spareBatchMs;
  return nowMs < untilMs ? untilMs : null;
}
