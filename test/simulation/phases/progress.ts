import { isJoint, isQuorum, membersOf, staysLearner } from '../../../src/simulation/invariants/quorums.ts';
import { uniqueWriteCommand } from '../../../src/simulation/faults/client-operations.ts';
import type { MemberId } from '../../../src/raft/types.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';

/** Proposes a command on each of these members. Returns true when one member has applied its own command. */
export function proposeWrites(
  cluster: SimulatedCluster,
  members: readonly SimulatedMember[],
  withinMs: number,
): boolean {
  const waiting = new Set<SimulatedMember>();
  const isDone = (): boolean =>
    members.some((member) => {
      const command = uniqueWriteCommand(cluster, 'final');
      if (!waiting.has(member) && member.propose(command) !== null) waiting.add(member);
      return waiting.has(member) && member.outbox.length === 0;
    });
  return cluster.runUntil(isDone, withinMs);
}

/** True if a quorum exists without this member and without those that are permanently lost. */
export function isQuorumWithout(cluster: SimulatedCluster, member: SimulatedMember | null): boolean {
  return isQuorumEverywhere(cluster, (other) => other !== member && !other.isGone);
}

/** Whether the matching members form a quorum in every active configuration. */
export function isQuorumEverywhere(cluster: SimulatedCluster, matches: (member: SimulatedMember) => boolean): boolean {
  const { invariants } = cluster;
  // A member of an older epoch may be in a configuration of the newest epoch, but ignores its messages.
  const counts = (member: SimulatedMember): boolean =>
    member.epoch === invariants.newestEpoch && mayVote(member) && matches(member);
  return invariants
    .configurationsInForce()
    .every((configuration) => isQuorum(configuration, (id) => counts(cluster.member(id))));
}

/** Under the `keep` policy, a member that lost its disk may be a voter before its new log allows it to vote. */
function mayVote({ joinedAt, epoch, disk }: SimulatedMember): boolean {
  return joinedAt?.epoch !== epoch || disk.lastIndex >= joinedAt.index;
}

/**
 * Whether the member is a voter in every configuration in force. Under the `keep` policy, an unreachable member may
 * hold a useless vote.
 */
export function isVoterEverywhere(cluster: SimulatedCluster, { id }: SimulatedMember): boolean {
  if (isUnreachable(cluster, id)) return false;
  return cluster.invariants
    .configurationsInForce()
    .every(
      ({ voters, votersOutgoing }) =>
        voters.includes(id) && (votersOutgoing.length === 0 || votersOutgoing.includes(id)),
    );
}

/** Whether all members have the same fully committed log, and no membership change is outstanding. */
export function hasConverged(cluster: SimulatedCluster): boolean {
  const leader = cluster.leader();
  const status = leader?.status ?? null;
  if (leader === null || status === null) return false;
  const { configuration, configurationIndex, commitIndex, lastIndex } = status;
  if (configurationIndex > commitIndex || commitIndex < lastIndex || isJoint(configuration)) return false;
  if (configuration.learners.some((id) => !staysLearner(configuration, id) && !isUnreachable(cluster, id)))
    return false;
  return membersOf(configuration).every((id) => {
    if (isUnreachable(cluster, id)) return true;
    const other = cluster.member(id).status;
    return (
      other !== null &&
      other.commitIndex === commitIndex &&
      other.lastIndex === lastIndex &&
      other.leader === leader.id &&
      other.waitingProposals === 0
    );
  });
}

/** Whether the member is permanently lost, or cannot take part because it still has a log from an older epoch. */
export function isUnreachable(cluster: SimulatedCluster, id: MemberId): boolean {
  const { isGone, epoch, status } = cluster.member(id);
  return isGone || (epoch < cluster.invariants.newestEpoch && (status?.lastIndex ?? 0) > 0);
}
