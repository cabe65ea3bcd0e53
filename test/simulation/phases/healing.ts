import { read } from '../../../src/simulation/faults/client-operations.ts';
import { membersOf } from '../../../src/simulation/invariants/quorums.ts';
import { violated } from '../../../src/simulation/shared/violation.ts';
import { hasConverged, isQuorumWithout, isUnreachable, isVoterEverywhere, proposeWrites } from './progress.ts';
import { checkUnderLoad } from './under-load.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';
import type { Random } from '../../../src/simulation/shared/random.ts';

/** Ends all faults, and checks that the members converge and serve clients, even after the leader crashes once more. */
export function checkRecoveryFromFaults(cluster: SimulatedCluster, random: Random): void {
  restartAll(cluster);
  if (!isQuorumWithout(cluster, null)) return;
  const { electionTimeoutMs } = cluster.settings;
  const convergenceMs = 100 * electionTimeoutMs;
  if (!cluster.runUntil(() => hasConverged(cluster), convergenceMs))
    violated('converges-after-faults', `the members still differ ${convergenceMs} ms after the faults ended`);
  checkRead(cluster, random, 'after the faults');
  checkStates(cluster);
  if (random.chance(0.5)) {
    // Crash the leader with no commands pending. Its successor must be able to commit and serve reads without needing
    // one.
    const leader = cluster.leader();
    if (leader !== null && isQuorumWithout(cluster, leader)) {
      leader.crash(0);
      checkRead(cluster, random, 'after a crash of the idle leader');
      leader.start();
    }
  }
  if (random.chance(0.3)) {
    // Ending the faults closed all connections, and a leadership transfer needs them to be re-established.
    cluster.runFor(electionTimeoutMs);
    if (cluster.runUntil(() => hasConverged(cluster), convergenceMs)) checkUnderLoad(cluster, random);
  }
  for (const member of cluster.all) {
    if (!isVoterEverywhere(cluster, member) || member.run === null) continue;
    if (!proposeWrites(cluster, [member], 40 * electionTimeoutMs))
      violated('serves-after-faults', `no write of ${member.id} succeeds`);
  }
  if (!cluster.runUntil(() => hasConverged(cluster), convergenceMs))
    violated('converges-after-faults', 'the members still differ after the last writes');
  checkStates(cluster);
}

/**
 * A weaker liveness check for Raft without extensions. There, a removed member that is still running can depose every
 * leader (dissertation §4.2.3), and commands can be lost. So this stops removed members, and has the client retry.
 */
export function checkRecoveryWithoutExtensions(cluster: SimulatedCluster, random: Random): void {
  restartAll(cluster);
  if (!isQuorumWithout(cluster, null)) return;
  const { electionTimeoutMs } = cluster.settings;
  const isCalm = (): boolean => {
    const members = cluster.invariants.configurationsInForce().flatMap(membersOf);
    const current = cluster.leader()?.status;
    const isSettled = current !== undefined && current !== null && current.configurationIndex <= current.commitIndex;
    const needed = isSettled ? membersOf(current.configuration) : members;
    for (const member of cluster.all) {
      if (!needed.includes(member.id)) member.crash(0);
      else if (isSettled) member.start();
    }
    return hasConverged(cluster);
  };
  if (!cluster.runUntil(isCalm, 100 * electionTimeoutMs))
    violated('converges-after-faults', 'the members still differ long after the faults ended');
  checkRead(cluster, random, 'after the faults');
  checkStates(cluster);
  const writers = cluster.all.filter((member) => member.run !== null && isVoterEverywhere(cluster, member));
  const succeeds = (): boolean => proposeWrites(cluster, writers, 4 * electionTimeoutMs);
  if (writers.length > 0 && !Array.from({ length: 10 }).some(succeeds))
    violated('serves-after-faults', 'no write succeeds');
}

function restartAll(cluster: SimulatedCluster): void {
  cluster.endFaults(true);
  for (const member of cluster.all) {
    if (needsRestart(cluster, member)) member.crash(0);
    member.start();
  }
}

function checkRead(cluster: SimulatedCluster, random: Random, when: string): void {
  const readers = cluster.all.filter((member) => member.run !== null && isVoterEverywhere(cluster, member));
  if (readers.length === 0) return;
  const reader = random.pick(readers);
  const { counts } = cluster.coverage;
  const before = counts['reads completed'];
  const isDone = (): boolean => counts['reads completed'] > before;
  // A pending read is lost if the leader changes, so retry as a client would.
  for (let turn = 0; turn < 10 && !isDone(); turn += 1) {
    read(cluster, reader, cluster.history(reader.epoch).register(0));
    cluster.runUntil(isDone, 4 * cluster.settings.electionTimeoutMs);
  }
  if (!isDone()) violated('serves-after-faults', `no read of ${reader.id} succeeds ${when}`);
}

function checkStates(cluster: SimulatedCluster): void {
  const configuration = cluster.leader()?.status?.configuration;
  for (const id of configuration === undefined ? [] : membersOf(configuration)) {
    const { run } = cluster.member(id);
    if (run !== null && !isUnreachable(cluster, id))
      cluster.invariants.checkState(id, run.raft.status().appliedIndex, run.notes.digest());
  }
}

/**
 * Whether a newcomer is stuck waiting for a snapshot from an older epoch. It cannot join a newer epoch meanwhile,
 * because the snapshot could replace its log at any moment. If the old leader is gone, only a restart gets it unstuck.
 */
function needsRestart(cluster: SimulatedCluster, { run }: SimulatedMember): boolean {
  if (run === null || run.epoch === cluster.invariants.newestEpoch) return false;
  return run.awaited !== null && run.raft.status().lastIndex === 0;
}
