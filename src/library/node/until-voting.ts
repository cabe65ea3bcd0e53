import { isJoint, isVoter } from '../../raft/configuration.ts';
import { ProgressClock, scheduleTimeout } from '../../system/time-limits.ts';
import { RaftError } from '../api/errors.ts';
import type { NodeParts } from './node-parts.ts';

/** Resolves once a joining node's promotion is applied. Until then, the cluster cannot survive on its vote. */
export async function untilVoting<State extends object, Command, Result>(
  { self, clock, consensus, snapshots, events }: NodeParts<State, Command, Result>,
  timeoutMs: number,
): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<undefined>();
  const progress = new ProgressClock(clock);
  const check = (): void => {
    const { configuration, configurationIndex, appliedIndex, hasJoined } = consensus.status();
    // Other nodes' new commands are no progress, or a node that is never promoted would wait for ever.
    if (!hasJoined || appliedIndex < configurationIndex) progress.advanced();
    else if (isVoter(configuration, self) && !isJoint(configuration)) resolve(undefined);
  };
  const timer = scheduleTimeout(clock, progress.stallLimit(timeoutMs), () =>
    reject(
      new RaftError(
        'join-failed',
        'maybe',
        'The node was admitted, but has not caught up. Open the same storage again, or empty it if the node has been removed since.',
      ),
    ),
  );
  using listeners = new DisposableStack();
  listeners.defer(() => timer.cancel());
  listeners.defer(events.applied.listen(check));
  listeners.defer(events.stopped.listen(reject));
  listeners.defer(snapshots.advanced.listen(() => progress.advanced()));
  await promise;
}
