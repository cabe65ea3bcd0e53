import { read } from '../../../src/simulation/faults/client-operations.ts';
import { membersOf } from '../../../src/simulation/invariants/quorums.ts';
import { violated } from '../../../src/simulation/shared/violation.ts';
import { hasConverged, isQuorumWithout, isUnreachable, isVoterEverywhere, writes } from './progress.ts';
import { checkUnderLoad } from './under-load.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';
import type { Random } from '../../../src/simulation/shared/random.ts';

/** All faults end. The members must reach the same state, and serve clients, even after one more loss of the leader. */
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
    // No command is waiting. The new leader must be able to commit and to answer reads without one.
    const leader = cluster.leader();
    if (leader !== null && isQuorumWithout(cluster, leader)) {
      leader.crash(0);
      checkRead(cluster, random, 'after a crash of the idle leader');
      leader.start();
    }
  }
  if (random.chance(0.3)) {
    // The end of the faults has closed all connections. A transfer needs the new ones.
    cluster.runFor(electionTimeoutMs);
    if (cluster.runUntil(() => hasConverged(cluster), convergenceMs)) checkUnderLoad(cluster, random);
  }
  for (const member of cluster.all) {
    if (!isVoterEverywhere(cluster, member) || member.run === null) continue;
    if (!writes(cluster, [member], 40 * electionTimeoutMs))
      violated('serves-after-faults', `no write of ${member.id} succeeds`);
  }
  if (!cluster.runUntil(() => hasConverged(cluster), convergenceMs))
    violated('converges-after-faults', 'the members still differ after the last writes');
  checkStates(cluster);
}

/**
 * The paper promises less: a removed member that still runs may depose every leader (dissertation §4.2.3), and a command may get
 * lost. So removed members are switched off, and the client writes again.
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
  const succeeds = (): boolean => writes(cluster, writers, 4 * electionTimeoutMs);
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
  // A read is lost with its leader. Clients retry.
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
 * True for a newcomer that waits for a snapshot of an older epoch. It joins no newer epoch meanwhile, because the snapshot may
 * become its log at any moment. If the old leader is gone, only a restart by the user helps.
 */
function needsRestart(cluster: SimulatedCluster, { run }: SimulatedMember): boolean {
  if (run === null || run.epoch === cluster.invariants.newestEpoch) return false;
  return run.awaited !== null && run.raft.status().lastIndex === 0;
}
