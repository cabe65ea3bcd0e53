import { idleTiming } from '../../../src/simulation/shared/settings.ts';
import { violated } from '../../../src/simulation/shared/violation.ts';
import { hasConverged, isQuorumWithout, isVoterEverywhere, proposeWrites } from './progress.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { Random } from '../../../src/simulation/shared/random.ts';

/** Cuts off the leader of an idle cluster, where heartbeats are rare. The next write must still succeed soon. */
export function loseLeaderOfIdleCluster(cluster: SimulatedCluster, random: Random): void {
  const { electionTimeoutMs, drift } = cluster.settings;
  const { idleAfterMs, idleHeartbeatMs } = idleTiming(cluster.settings);
  const leader = cluster.leader();
  if (leader === null || !hasConverged(cluster)) return;
  cluster.runFor((idleAfterMs + 2 * idleHeartbeatMs) * (1 + drift));
  if (cluster.leader() !== leader)
    violated('leader-undisturbed', `${leader.id} lost the leadership of an idle cluster`);
  const writer = cluster.all.find((member) => member !== leader && isVoterEverywhere(cluster, member));
  if (writer === undefined || !isQuorumWithout(cluster, leader)) return;
  for (const other of cluster.all) {
    if (other === leader) continue;
    cluster.network.cut(leader.number, other.number);
    cluster.network.cut(other.number, leader.number);
  }
  cluster.runFor(random.between(0, idleHeartbeatMs));
  // In a cluster of four, several elections in a row may end with a split vote.
  const withinMs = 12 * electionTimeoutMs * (1 + drift);
  if (!proposeWrites(cluster, [writer], withinMs))
    violated('serves-after-faults', `no write of ${writer.id} succeeds within ${withinMs} ms`);
  cluster.coverage.count('leaders lost in an idle cluster');
}
