import { isQuorum, membersOf } from '../../../src/simulation/invariants/quorums.ts';
import { isInMask } from '../../../src/simulation/faults/actions.ts';
import { recoverFromLostMajority } from './recovery.ts';
import type { ConfigurationChange } from '../../../src/raft/types.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';
import type { LoseMajority } from '../../../src/simulation/faults/actions.ts';

const maxRecoveries = 2;

/**
 * A majority is lost, and a user lets one member continue alone in a new epoch. Newcomers join this member.
 *
 * Lost members may return with their old data. They belong to the old epoch, and may be enough to continue in that epoch. Then
 * they still send messages to the member that left.
 */
export function loseMajority(cluster: SimulatedCluster, survivor: SimulatedMember, action: LoseMajority): void {
  const { invariants } = cluster;
  const epoch = invariants.newestEpoch;
  if (epoch >= maxRecoveries || cluster.isFull || !mayRecover(cluster, survivor, epoch)) return;
  const lost = loseMembers(cluster, survivor, action);
  if (lost === null) return;
  cluster.trace(`lost: ${lost.map(({ id, isGone }) => (isGone ? `${id} for good` : id)).join(', ')}`);
  cluster.scheduleFault(action.recoveryDelayMs, () => {
    if (invariants.newestEpoch !== epoch || !mayRecover(cluster, survivor, epoch)) return;
    recoverFromLostMajority(cluster, survivor);
    cluster.scheduleFault(action.joinDelayMs, () => inviteMembers(cluster, lost, action));
  });
  cluster.scheduleFault(action.oldEpochContinues ? action.recoveryDelayMs : action.returnDelayMs, () => {
    for (const member of lost) {
      if (member.isGone || member.run !== null) continue;
      member.start();
      if (member.epoch < invariants.newestEpoch) cluster.coverage.count('members returned to an old epoch');
    }
  });
}

/** Stops the chosen members, and more of them until no quorum is left. Returns null if the survivor is a quorum alone. */
function loseMembers(
  cluster: SimulatedCluster,
  survivor: SimulatedMember,
  action: LoseMajority,
): SimulatedMember[] | null {
  const configurations = cluster.invariants.configurationsInForce();
  const others = cluster.all.filter((member) => member !== survivor && member.epoch === cluster.invariants.newestEpoch);
  const lost = new Set(others.filter((member) => isInMask(action.lost, member)));
  const isLeft = (member: SimulatedMember): boolean => !lost.has(member) && !member.isGone;
  const hasQuorum = (): boolean =>
    configurations.every((configuration) => isQuorum(configuration, (id) => isLeft(cluster.member(id))));
  for (const member of others) if (hasQuorum()) lost.add(member);
  if (hasQuorum()) return null;
  for (const member of lost) {
    member.crashAnywhere();
    if (!action.oldEpochContinues && isInMask(action.gone, member)) member.isGone = true;
  }
  return [...lost];
}

/** True if the member belongs to a configuration of this epoch and has its data. */
function mayRecover(cluster: SimulatedCluster, { id, disk, isGone }: SimulatedMember, epoch: number): boolean {
  if (isGone || disk.hardState.epoch !== epoch || disk.lastIndex === 0) return false;
  return cluster.invariants.configurationsInForce().some((configuration) => membersOf(configuration).includes(id));
}

/** Repeatedly asks for newcomers to be added to the new epoch, and sometimes to the old one too. */
function inviteMembers(cluster: SimulatedCluster, lost: readonly SimulatedMember[], action: LoseMajority): void {
  const newcomers: SimulatedMember[] = [];
  while (newcomers.length < action.newcomers && !cluster.isFull) newcomers.push(cluster.addNewcomer());
  const returning = lost.filter((member) => !member.isGone);
  const invited = action.invitesOld ? [...newcomers, ...returning.slice(0, 1)] : newcomers;
  const invite = (turn: number): void => {
    const oldLeader = action.oldEpochContinues ? leaderOfOldEpoch(cluster) : null;
    oldLeader?.changeMembership(additionsOf(newcomers));
    // Leaders of both epochs send their log to the newcomers. A random delay varies which one is first.
    cluster.scheduleFault(oldLeader === null ? 0 : cluster.random.between(0, 60), () =>
      cluster.leader()?.changeMembership(additionsOf(invited)),
    );
    if (turn < 10) cluster.scheduleFault(150, () => invite(turn + 1));
  };
  if (!action.oldEpochContinues) return invite(0);
  const awaitOldLeader = (turn: number): void => {
    if (turn === 20 || leaderOfOldEpoch(cluster) !== null) invite(0);
    else cluster.scheduleFault(100, () => awaitOldLeader(turn + 1));
  };
  awaitOldLeader(0);
}

function additionsOf(members: readonly SimulatedMember[]): ConfigurationChange[] {
  return members.map(({ id }) => ({ type: 'add-learner', member: id }));
}

function leaderOfOldEpoch(cluster: SimulatedCluster): SimulatedMember | null {
  const { newestEpoch } = cluster.invariants;
  return cluster.all.find(({ epoch, status }) => epoch < newestEpoch && status?.role === 'leader') ?? null;
}
