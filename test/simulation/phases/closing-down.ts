import { checkIntervalMs, mayStop, shutDown } from '../faults/closing.ts';
import { violated } from '../../../src/simulation/shared/violation.ts';
import { hasConverged, isVoterEverywhere, proposeWrites } from './progress.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';
import type { Random } from '../../../src/simulation/shared/random.ts';

/**
 * Shuts down all laptops but one, sometimes after another has crashed. Checks that no shutdown has to wait long, that
 * the last laptop can still write, and that all become voters again when they return.
 */
export function closeAllLaptops(cluster: SimulatedCluster, random: Random): void {
  const { electionTimeoutMs, awayMs } = cluster.settings;
  const configuration = cluster.leader()?.status?.configuration;
  const voters = cluster.all.filter((member) => isVoterEverywhere(cluster, member) && member.run !== null);
  if (configuration === undefined || !random.chance(0.4)) return;
  if (!hasConverged(cluster) || voters.length !== configuration.voters.length || voters.length < 2) return;
  const [last, ...closing] = shuffled(voters, random);
  if (last === undefined) return;
  const lost = voters.length > 2 && random.chance(0.5) ? closing.pop() : undefined;
  if (lost !== undefined) loseMember(cluster, random, lost, last);
  while (closing.length > 0) {
    const next = closing.splice(0, 1 + random.below(2));
    const names = next.map(({ id }) => id).join(' and ');
    for (const member of next) member.setResting(true);
    const mayAllStop = (): boolean => next.every((member) => mayStop(cluster, member));
    if (!cluster.runUntil(mayAllStop, 30 * electionTimeoutMs, checkIntervalMs))
      violated('graceful-shutdown', `${names} cannot give up their votes`);
    for (const member of next) shutDown(cluster, member);
    if (!proposeWrites(cluster, [last], 30 * electionTimeoutMs))
      violated('graceful-shutdown', `no write of ${last.id} succeeds after ${names} closed`);
  }
  cluster.coverage.count('clusters shut down to one member');
  cluster.runFor(2 * awayMs);
  for (const member of voters) member.start();
  // Only the configuration of the leader counts: a former member may keep an old one for ever.
  const allVote = (): boolean => {
    const current = cluster.leader()?.status?.configuration.voters;
    return hasConverged(cluster) && voters.every(({ id }) => current?.includes(id) === true);
  };
  if (!cluster.runUntil(allVote, 100 * electionTimeoutMs))
    violated('graceful-shutdown', 'not all members vote again after they returned');
}

/** Crashes a member without warning. The others must notice before the next laptop shuts down. */
function loseMember(cluster: SimulatedCluster, random: Random, lost: SimulatedMember, writer: SimulatedMember): void {
  const { electionTimeoutMs, awayMs } = cluster.settings;
  lost.crash(0);
  if (!proposeWrites(cluster, [writer], 60 * electionTimeoutMs))
    violated('graceful-shutdown', `no write succeeds without ${lost.id}`);
  if (!random.chance(0.5)) return;
  const isDemoted = (): boolean => cluster.leader()?.status?.configuration.voters.includes(lost.id) === false;
  if (!cluster.runUntil(isDemoted, awayMs + 30 * electionTimeoutMs))
    violated('graceful-shutdown', `${lost.id} keeps its vote, though it is away`);
}

/** Fisher–Yates shuffle. */
export function shuffled(members: readonly SimulatedMember[], random: Random): SimulatedMember[] {
  const order = [...members];
  for (let at = order.length - 1; at > 0; at -= 1) {
    const other = random.below(at + 1);
    [order[at], order[other]] = [order[other]!, order[at]!];
  }
  return order;
}
