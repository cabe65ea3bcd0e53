import { violated } from '../../../src/simulation/shared/violation.ts';
import type { SimulatedCluster } from '../../../src/simulation/members/cluster.ts';
import type { SimulatedMember } from '../../../src/simulation/members/member.ts';
import type { CloseLaptop } from '../../../src/simulation/faults/actions.ts';

/** How often a laptop that is shutting down checks whether it may stop. */
export const checkIntervalMs = 5;

/** A user closes a laptop, and opens it again after a while. */
export function closeLaptop(
  cluster: SimulatedCluster,
  member: SimulatedMember,
  { then, patienceMs, durationMs }: CloseLaptop,
): void {
  const { run } = member;
  if (run === null || member.isPaused) return;
  cluster.trace(`${member.id} is about to close, then ${then}`);
  member.setResting(true);
  const deadlineMs = cluster.nowMs + patienceMs;
  const check = (): void => {
    if (member.run !== run || member.isPaused) return;
    if (!mayStop(cluster, member) && cluster.nowMs < deadlineMs) return cluster.scheduleFault(checkIntervalMs, check);
    if (then === 'shuts-down') shutDown(cluster, member);
    else if (then === 'sleeps') member.pause(true);
    cluster.scheduleFault(durationMs, () => {
      if (then === 'shuts-down') member.start();
      member.wake();
      if (member.run === run) member.setResting(false);
    });
  };
  check();
}

/** Whether the member may stop: it has given up its vote, is the last voter, or keeps its vote under the `keep` policy. */
export function mayStop(cluster: SimulatedCluster, { id, status }: SimulatedMember): boolean {
  if (status === null) return false;
  if (status.rest === 'resting' && status.configurationIndex > cluster.invariants.commitIndexFor(id))
    violated('graceful-shutdown', `${id} stops, but a rollback could return its vote`);
  return status.rest !== 'awake' && status.rest !== 'waiting';
}

export function shutDown(cluster: SimulatedCluster, member: SimulatedMember): void {
  const rest = member.status?.rest;
  if (rest === 'resting') cluster.coverage.count('members shut down gracefully');
  if (rest === 'last') cluster.coverage.count('last members shut down');
  if (rest === 'keeping') cluster.coverage.count('members shut down with their votes');
  member.shutDown();
}
