import { checkIntervalMs, mayStop, shutDown } from '../faults/closing.ts';
import { membersOf, staysLearner } from '../../../src/simulation/invariants/quorums.ts';
import { violated } from '../../../src/simulation/shared/violation.ts';
import { shuffled } from './closing-down.ts';
import { hasConverged, isUnreachable, proposeWrites } from './progress.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';
import type { Random } from '../../../src/simulation/shared/random.ts';

/**
 * Checks the `keep` policy. Users close all laptops in turn, and none has to wait long. Meanwhile a laptop may join or
 * leave, or a user may only then choose the policy. Any majority of the members must be able to write when it returns.
 */
export function checkNextMorning(cluster: SimulatedCluster, random: Random): void {
  const { electionTimeoutMs } = cluster.settings;
  const isSound = ({ id }: SimulatedMember): boolean => !isUnreachable(cluster, id);
  if (!hasConverged(cluster) || !members(cluster).every(isSound)) return;
  // A seed may start with more members than its own member limit allows. Such a cluster rejects every membership
  // change.
  if ((cluster.leader()?.status?.peers.length ?? 0) >= cluster.settings.limits.members) return;
  const early = shuffled(members(cluster), random).slice(0, random.below(Math.ceil(members(cluster).length / 2)));
  for (const member of early) close(cluster, member);
  const leader = settle(cluster, 'after a minority closed');
  leader.changeMembership([{ type: 'set-votes', member: leader.id, votes: 'keep' }]);
  changeMembers(cluster, random, settle(cluster, 'after the choice of the rule'));
  settle(cluster, 'after a change of the members');

  const all = members(cluster);
  for (const member of shuffled(all, random)) if (member.run !== null) close(cluster, member);
  const returning = shuffled(all, random).slice(0, Math.floor(all.length / 2) + 1);
  for (const member of returning) member.start();
  const names = returning.map(({ id }) => id).join(', ');
  if (!proposeWrites(cluster, returning, 60 * electionTimeoutMs))
    violated('majority-commits', `${names} are a majority of ${all.length} members, and cannot write`);
  cluster.coverage.count('majorities that wrote the next morning');
  for (const member of all) member.start();
  if (!cluster.runUntil(() => hasConverged(cluster), 100 * electionTimeoutMs))
    violated('converges-after-faults', 'the members still differ after all of them returned');
}

/** The members, without observers and those that a person demoted. */
function members(cluster: SimulatedCluster): SimulatedMember[] {
  const configuration = cluster.leader()?.status?.configuration;
  if (configuration === undefined) return [];
  const counted = membersOf(configuration).filter((id) => !staysLearner(configuration, id));
  return counted.map((id) => cluster.member(id));
}

/** Adds a newcomer or removes a present member, as long as at least half of the members are present afterwards. */
function changeMembers(cluster: SimulatedCluster, random: Random, leader: SimulatedMember): void {
  const all = members(cluster);
  const present = all.filter(({ run }) => run !== null);
  if (random.chance(0.5) && !cluster.isFull) {
    leader.changeMembership([{ type: 'add-learner', member: cluster.addNewcomer().id }]);
  } else if (present.length > 1 && 2 * (present.length - 1) >= all.length - 1) {
    leader.changeMembership([{ type: 'remove', member: random.pick(present).id }]);
  }
}

/** Gives the leader time to promote and demote members, then checks that those online can write. */
function settle(cluster: SimulatedCluster, when: string): SimulatedMember {
  const { electionTimeoutMs } = cluster.settings;
  const isSettled = (): boolean => {
    const status = cluster.leader()?.status ?? null;
    if (status === null || status.commitIndex < status.lastIndex) return false;
    const isCaughtUp = ({ run, status: own }: SimulatedMember): boolean =>
      run === null || own?.commitIndex === status.commitIndex;
    return members(cluster).every(isCaughtUp);
  };
  // Each round may end with an election or another change.
  for (let round = 0; round < 3; round += 1) {
    cluster.runFor(4 * electionTimeoutMs);
    if (!cluster.runUntil(isSettled, 60 * electionTimeoutMs)) break;
  }
  const leader = cluster.leader();
  return leader !== null && isSettled() ? leader : violated('majority-commits', `nothing is committed ${when}`);
}

/** Shuts a laptop down as soon as it is allowed to stop, or once there is no leader to wait for. */
function close(cluster: SimulatedCluster, member: SimulatedMember): void {
  member.setResting(true);
  const mayClose = (): boolean => mayStop(cluster, member) || cluster.leader() === null;
  if (!cluster.runUntil(mayClose, 30 * cluster.settings.electionTimeoutMs, checkIntervalMs))
    violated('graceful-shutdown', `${member.id} cannot close`);
  shutDown(cluster, member);
}
