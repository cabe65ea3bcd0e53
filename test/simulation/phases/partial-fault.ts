import { isJoint, isQuorum } from '../../../src/simulation/invariants/quorums.ts';
import { violated } from '../../../src/simulation/shared/violation.ts';
import { isQuorumEverywhere, isVoterEverywhere, proposeWrites } from './progress.ts';
import type { RaftStatus } from '../../../src/raft/types.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';
import type { Random } from '../../../src/simulation/shared/random.ts';

/**
 * Keeps a quorum healthy and connected, and injects a fault into every other member. The quorum must keep committing,
 * and must keep its leader both during the faults and when the others return.
 */
export function checkPartialFault(cluster: SimulatedCluster, random: Random): void {
  const faulty = chooseFaulty(cluster, random);
  if (faulty === null) return;
  const { electionTimeoutMs } = cluster.settings;
  cluster.endFaults(true);
  const healthy = cluster.all.filter((member) => !faulty.has(member) && !member.isGone);
  for (const member of healthy) member.start();
  const unheard = new Set([...faulty].filter((member) => disturb(cluster, random, member, healthy) !== 'bridged'));
  awaitLateAnswers(cluster, unheard);

  // The leader may be a faulty member that still reaches a quorum. Then it does not reach all healthy members.
  const writers = healthy.filter((member) => isVoterSomewhere(cluster, member));
  // A `bridged` member's only contact may be in another epoch.
  const isHeard = (member: SimulatedMember): boolean =>
    cluster.invariants.newestEpoch === 0 ? !unheard.has(member) && !member.isGone : healthy.includes(member);
  if (writers.length === 0 || !isQuorumEverywhere(cluster, isHeard)) return;
  if (!proposeWrites(cluster, writers, 60 * electionTimeoutMs))
    violated('progress-in-partial-fault', 'no write succeeds, but a quorum is healthy and connected');
  cluster.coverage.count('partial faults with progress');

  // Enough time for transfers and membership changes from the fault phase to end.
  cluster.runFor(6 * electionTimeoutMs);
  checkLeaderUndisturbed(cluster, random, healthy);
}

function checkLeaderUndisturbed(cluster: SimulatedCluster, random: Random, healthy: readonly SimulatedMember[]): void {
  const { electionTimeoutMs } = cluster.settings;
  const leader = cluster.leader();
  const status = leader?.status ?? null;
  const isSettled =
    leader !== null &&
    healthy.includes(leader) &&
    status !== null &&
    !isJoint(status.configuration) &&
    status.configurationIndex <= status.commitIndex &&
    status.configuration.voters.includes(leader.id);
  if (!isSettled || cluster.all.some((member) => isInLaterTerm(member, status))) return;
  if (!isQuorum(status.configuration, (id) => healthy.includes(cluster.member(id)))) return;
  disturbPossibleWinner(cluster, random, leader, healthy);
  const check = (when: string): void => {
    const ahead = cluster.all.find((member) => isInLaterTerm(member, status));
    if (ahead !== undefined)
      violated(
        'leader-undisturbed',
        `${when}, ${ahead.id} left term ${status.term}, but a quorum follows the leader of that term`,
      );
    if (leader.status?.role !== 'leader')
      violated('leader-undisturbed', `${when}, ${leader.id} lost the leadership, but a quorum followed it`);
  };
  cluster.runFor(random.between(2, 12) * electionTimeoutMs);
  check('during a partial fault');
  cluster.endFaults(false);
  for (const member of cluster.all) member.start();
  cluster.runFor(5 * electionTimeoutMs);
  check('after the other members returned');
  cluster.coverage.count('leaders undisturbed by a partial fault');
}

/**
 * Waits until the partitioned members have sent their last responses. A response from before the partition can be held
 * up by a slow disk, and then get its sender promoted. The quorum would then depend on an unreachable member.
 */
function awaitLateAnswers(cluster: SimulatedCluster, unheard: ReadonlySet<SimulatedMember>): void {
  const { electionTimeoutMs } = cluster.settings;
  const isSilent = ({ run, isPaused }: SimulatedMember): boolean => run === null || isPaused || run.held.length === 0;
  cluster.runUntil(() => [...unheard].every(isSilent), 20 * electionTimeoutMs);
  // Let the last response arrive. After that, the member has been silent for too long to be promoted.
  cluster.runFor(2 * electionTimeoutMs);
}

/** Injects a fault into a healthy follower whose log is complete, so that it could win an election. */
function disturbPossibleWinner(
  cluster: SimulatedCluster,
  random: Random,
  leader: SimulatedMember,
  healthy: readonly SimulatedMember[],
): void {
  const follower = healthy.find((member) => member !== leader && isVoterEverywhere(cluster, member));
  if (follower === undefined || random.chance(0.3)) return;
  const others = healthy.filter((member) => member !== follower);
  if (isQuorumEverywhere(cluster, (member) => others.includes(member)))
    disturb(cluster, random, follower, random.chance(0.5) ? others.filter((member) => member !== leader) : others);
}

/** Picks members to make faulty, such that every active configuration still has a quorum without them. */
function chooseFaulty(cluster: SimulatedCluster, random: Random): Set<SimulatedMember> | null {
  for (let attempt = 0; attempt < 8; attempt += 1) {
    const share = random.between(0.15, 0.6);
    const faulty = new Set(cluster.all.filter((member) => !member.isGone && random.chance(share)));
    const isHealthy = (member: SimulatedMember): boolean => !faulty.has(member) && !member.isGone;
    const hasWriter = cluster.all.some((member) => isHealthy(member) && isVoterEverywhere(cluster, member));
    if (faulty.size > 0 && isQuorumEverywhere(cluster, isHealthy) && hasWriter) return faulty;
  }
  return null;
}

/**
 * A `deaf` member cannot receive, a `mute` one cannot send, and a `bridged` one is connected to only one healthy
 * member.
 */
const memberFaults = ['down', 'cut off', 'deaf', 'mute', 'bridged', 'bridged', 'asleep'] as const;
type MemberFault = (typeof memberFaults)[number];

function disturb(
  cluster: SimulatedCluster,
  random: Random,
  member: SimulatedMember,
  healthy: readonly SimulatedMember[],
): MemberFault {
  const fault = random.pick(memberFaults);
  cluster.trace(`${member.id} is ${fault}`);
  if (fault === 'down') {
    member.crash(0);
    return fault;
  }
  member.start();
  if (fault === 'asleep') {
    member.pause(random.chance(0.5));
    return fault;
  }
  const bridge = fault === 'bridged' && healthy.length > 0 ? random.pick(healthy) : null;
  for (const other of cluster.all) {
    if (other === member || other === bridge) continue;
    if (fault !== 'mute') cluster.network.cut(other.number, member.number);
    if (fault !== 'deaf') cluster.network.cut(member.number, other.number);
  }
  return fault;
}

/**
 * Whether the member is a voter in any active configuration. Members with an older configuration may not know that it
 * is.
 */
function isVoterSomewhere(cluster: SimulatedCluster, { id, epoch }: SimulatedMember): boolean {
  const { invariants } = cluster;
  if (epoch !== invariants.newestEpoch) return false;
  return invariants
    .configurationsInForce()
    .some(({ voters, votersOutgoing }) => voters.includes(id) || votersOutgoing.includes(id));
}

function isInLaterTerm(member: SimulatedMember, { epoch, term }: RaftStatus): boolean {
  return member.epoch === epoch && (member.status?.term ?? member.disk.hardState.term) > term;
}
