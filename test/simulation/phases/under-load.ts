import { burst } from '../../../src/simulation/faults/client-operations.ts';
import { membersOf } from '../../../src/simulation/invariants/quorums.ts';
import { violated } from '../../../src/simulation/shared/violation.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';
import type { Random } from '../../../src/simulation/shared/random.ts';

/** Network latency: high enough that entries are always in flight, but low enough for the shortest election timeout. */
const delayMs = [12, 16] as const;
const writeEveryMs = 5;
/** The shortest time in which an answer can arrive. */
const checkEveryMs = 0.3;

/** Checks that a leadership transfer or a newcomer's promotion succeeds under continuous writes. */
export function checkUnderLoad(cluster: SimulatedCluster, random: Random): void {
  const leader = cluster.leader();
  const status = leader?.status ?? null;
  if (leader === null || status === null) return;
  const { limits } = cluster.settings;
  const successors = status.configuration.voters
    .map((id) => cluster.member(id))
    .filter((member) => member !== leader && member.run !== null && member.epoch === status.epoch);
  if (successors.length > 0 && random.chance(0.5))
    return checkTransferAndBack(cluster, leader, random.pick(successors));
  // A newcomer cannot catch up if its in-flight window holds fewer entries than are written per round trip. Nor can it
  // if it needs a snapshot, because some simulated drivers delete a snapshot as soon as a newer one exists.
  const canCatchUp = limits.inFlightAppends * limits.messageEntries >= 20 && status.firstIndex === 1;
  if (cluster.isFull || membersOf(status.configuration).length >= limits.members || !canCatchUp) return;
  checkPromotion(cluster, leader, status.lastIndex);
}

/** The new leader transfers the leadership back at once, before any member has answered it. */
function checkTransferAndBack(cluster: SimulatedCluster, leader: SimulatedMember, successor: SimulatedMember): void {
  cluster.coverage.count('transfers without faults');
  for (const [from, to] of [
    [leader, successor],
    [successor, leader],
  ] as const) {
    from.request((request) => ({ type: 'transfer', request, to: to.id }));
    const isDone = (): boolean => to.status?.role === 'leader';
    if (!runUnderLoad(cluster, from, isDone, cluster.settings.electionTimeoutMs))
      violated('transfer-succeeds', `${from.id} does not transfer the leadership to ${to.id}, though no fault exists`);
  }
}

function checkPromotion(cluster: SimulatedCluster, leader: SimulatedMember, lastIndex: number): void {
  cluster.network.makeReliable(delayMs);
  const newcomer = cluster.addNewcomer();
  leader.changeMembership([{ type: 'add-learner', member: newcomer.id }]);
  const isPromoted = (): boolean => leader.status?.configuration.voters.includes(newcomer.id) === true;
  // Allow extra time for a long log, which keeps growing while the newcomer catches up.
  const withinMs = 20 * cluster.settings.electionTimeoutMs + 2 * lastIndex * writeEveryMs;
  if (!runUnderLoad(cluster, leader, isPromoted, withinMs))
    violated('promoted-under-load', `${newcomer.id} does not become a voter while ${leader.id} writes`);
  cluster.coverage.count('learners promoted under load');
  cluster.network.makeReliable();
}

function runUnderLoad(
  cluster: SimulatedCluster,
  writer: SimulatedMember,
  isDone: () => boolean,
  withinMs: number,
): boolean {
  const endMs = cluster.nowMs + withinMs;
  while (!isDone()) {
    if (cluster.nowMs >= endMs) return false;
    burst(cluster, writer, 1);
    cluster.runUntil(isDone, writeEveryMs, checkEveryMs);
  }
  return true;
}
