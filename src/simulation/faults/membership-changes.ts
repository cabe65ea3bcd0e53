import { isQuorum, membersOf } from '../invariants/quorums.ts';
import type { ConfigurationChange, MemberId } from '../../raft/types.ts';
import type { SimulatedCluster } from '../members/cluster.ts';
import type { SimulatedMember } from '../members/member.ts';
import type { Action } from './actions.ts';

/** Adds newcomers, and removes or demotes voters, in one request. */
export function change(cluster: SimulatedCluster, action: Extract<Action, { type: 'change' }>): void {
  const asker = cluster.target(action.asker);
  const changes: ConfigurationChange[] = [];
  for (let count = 0; count < action.add && !cluster.isFull; count += 1)
    changes.push({ type: 'add-learner', member: cluster.addNewcomer().id });
  // A removal could destroy the last quorum while a member is permanently lost. Users replace the lost member first.
  if (!isMemberMissing(cluster)) {
    const leader = cluster.leader();
    const voters = leader?.status?.configuration.voters ?? [];
    const victims = new Set<MemberId>();
    for (const target of action.remove) {
      const victim = target === 'leader' ? leader?.id : voters[target % Math.max(1, voters.length)];
      if (victim !== undefined) victims.add(victim);
    }
    const minRemaining = action.demotes ? 1 : 2;
    if (voters.length - victims.size < minRemaining) victims.clear();
    for (const member of victims) changes.push({ type: action.demotes ? 'demote' : 'remove', member });
  }
  cluster.trace(`${asker.id} requests ${JSON.stringify(changes)}`);
  asker.changeMembership(changes);
}

export function addObservers(cluster: SimulatedCluster, asker: SimulatedMember, count: number): void {
  const changes: ConfigurationChange[] = [];
  while (changes.length < count && !cluster.isFull)
    changes.push({ type: 'add-learner', member: cluster.addNewcomer().id, isObserver: true });
  cluster.trace(`${asker.id} requests ${JSON.stringify(changes)}`);
  asker.changeMembership(changes);
}

/** A removed member joins again with an empty disk, under its old name. */
export function rejoin(cluster: SimulatedCluster, number: number, asker: number): void {
  const removed = cluster.all.filter((member) => !member.isGone && isForgotten(cluster, member.id));
  const member = removed[number % Math.max(1, removed.length)];
  if (member !== undefined) return rejoinAsLearner(cluster, member);
  // No member was removed yet, so remove one now.
  const victim = cluster.numbered(number);
  if (isMemberMissing(cluster)) return;
  cluster.numbered(asker).changeMembership([{ type: 'remove', member: victim.id }]);
  // Rejoin soon after the removal, while old responses are still in flight.
  const check = (turn: number): void => {
    if (isForgotten(cluster, victim.id)) rejoinAsLearner(cluster, victim);
    else if (turn < 40) cluster.scheduleFault(15, () => check(turn + 1));
  };
  cluster.scheduleFault(5, () => check(0));
}

export function rejoinAsLearner(cluster: SimulatedCluster, ...members: readonly SimulatedMember[]): void {
  cluster.coverage.count('members rejoined', members.length);
  for (const member of members) member.wipe();
  for (const member of members) member.start();
  cluster.leader()?.changeMembership(members.map(({ id }) => ({ type: 'add-learner', member: id })));
}

/** A laptop is permanently lost. A newcomer takes its place. */
export function replace(cluster: SimulatedCluster, member: SimulatedMember, asker: number): void {
  if (cluster.isFull || member.isGone || isMemberMissing(cluster) || !isDispensable(cluster, member)) return;
  cluster.coverage.count('members replaced');
  member.crash(0);
  member.isGone = true;
  cluster.trace(`${member.id} is lost for good`);
  const newcomer = cluster.addNewcomer();
  const request = (turn: number): void => {
    const isForgottenNow = isForgotten(cluster, member.id);
    if (isForgottenNow) member.isGone = false;
    if (isForgottenNow || turn > 40) return;
    const present = cluster.numbered(asker + turn);
    if (!present.isGone)
      present.changeMembership([
        { type: 'add-learner', member: newcomer.id },
        { type: 'remove', member: member.id },
      ]);
    cluster.scheduleFault(400, () => request(turn + 1));
  };
  request(0);
}

/** Requests a leadership transfer at a member that knows a leader, mostly to a reachable voter. */
export function transfer(cluster: SimulatedCluster, action: Extract<Action, { type: 'transfer' }>, turn: number): void {
  const asker = cluster.target(action.asker);
  const { status } = asker;
  if (status === null || status.leader === null || asker.isPaused) {
    if (turn < 20) cluster.scheduleFault(50, () => transfer(cluster, action, turn + 1));
    return;
  }
  const leader = cluster.member(status.leader);
  const successors = status.configuration.voters.filter((voter) => {
    const { run, isPaused, number } = cluster.member(voter);
    return voter !== leader.id && run !== null && !isPaused && cluster.network.isConnected(leader.number, number);
  });
  const to = action.to % 8 === 0 ? cluster.numbered(action.to).id : successors[action.to % successors.length];
  if (to === undefined) return;
  cluster.coverage.count('transfers requested');
  asker.request((request) => ({ type: 'transfer', request, to }));
}

/** True if a member is permanently lost, but not removed yet. */
export function isMemberMissing(cluster: SimulatedCluster): boolean {
  const configurations = cluster.invariants.configurationsInForce();
  return cluster.all.some(
    ({ id, isGone }) => isGone && configurations.some((configuration) => membersOf(configuration).includes(id)),
  );
}

/** True if the others still have a quorum without this member. Otherwise, its loss would be a lost majority. */
export function isDispensable(cluster: SimulatedCluster, member: SimulatedMember): boolean {
  const configurations = cluster.invariants.configurationsInForce();
  return (
    configurations.some((configuration) => membersOf(configuration).includes(member.id)) &&
    configurations.every((configuration) => isQuorum(configuration, (id) => id !== member.id))
  );
}

/** True if no other member has any of these in a configuration, and no rollback can bring such a configuration back. */
export function isForgotten(cluster: SimulatedCluster, ...ids: readonly MemberId[]): boolean {
  const configurations = cluster.invariants.configurationsOfOthers(ids);
  return configurations.length > 0 && !configurations.flatMap(membersOf).some((id) => ids.includes(id));
}
