import { backgroundDelay, nextTurn } from '../../system/clock.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import { noClusterError } from '../../rpc/errors.ts';

const checkIntervalMs = 50;

/**
 * Waits indefinitely for a condition, yielding at least once so that heartbeats can run. Throws ApiError if the cluster
 * stops.
 */
export async function waitUntil(
  { clock, events }: Pick<ClusterParts, 'clock' | 'events'>,
  holds: () => boolean,
): Promise<void> {
  await nextTurn(clock);
  while (!events.isOver && !holds()) await backgroundDelay(clock, checkIntervalMs);
  if (events.isOver) throw noClusterError();
}
