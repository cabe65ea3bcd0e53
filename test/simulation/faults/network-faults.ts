import { burst } from '../../../src/simulation/faults/client-operations.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';

/** Cuts every one-way link that matches the condition, and restores them after `durationMs`. */
export function partitionFor(
  cluster: SimulatedCluster,
  durationMs: number,
  isNoticed: boolean,
  isCut: (from: SimulatedMember, to: SimulatedMember) => boolean,
): void {
  const { all, network, connections } = cluster;
  const directions = all.flatMap((from) =>
    all.filter((to) => from !== to && isCut(from, to)).map((to) => [from, to] as const),
  );
  cluster.trace(`cut for ${durationMs.toFixed(0)} ms: ${directions.map(([from, to]) => from.id + to.id).join(' ')}`);
  for (const [from, to] of directions) {
    const wasConnected = network.isConnected(from.number, to.number);
    network.cut(from.number, to.number);
    if (isNoticed && wasConnected) connections.close(from, to);
  }
  cluster.scheduleFault(durationMs, () => {
    for (const [from, to] of directions) {
      network.heal(from.number, to.number);
      if (isNoticed && network.isConnected(from.number, to.number)) connections.open(from, to);
    }
  });
}

/** Cuts off the leader with one follower, and writes on both sides. Afterwards, the logs of the two sides differ. */
export function cutOffLeader(cluster: SimulatedCluster, keeps: number, durationMs: number): void {
  const leader = cluster.leader();
  const others = cluster.all.filter((member) => member !== leader && member.run !== null);
  if (leader === null || others.length < 3) return;
  cluster.coverage.count('leaders cut off from the majority');
  const follower = others[keeps % others.length];
  const isCutOff = (member: SimulatedMember): boolean => member === leader || member === follower;
  partitionFor(cluster, durationMs, false, (from, to) => isCutOff(from) !== isCutOff(to));
  const write = (turn: number): void => {
    for (const member of [leader, follower, others[(keeps + 1 + turn) % others.length]])
      if (member !== undefined) burst(cluster, member, 1 + (turn % 3));
    if (turn < 6) cluster.scheduleFault(durationMs / 6, () => write(turn + 1));
  };
  write(0);
}
