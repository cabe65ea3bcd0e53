import type { ClusterStatus } from '../../../../src/api/contract.ts';

/** Whether the notes were migrated from an earlier release, and this laptop has not yet recovered or rejoined the group. */
export function isWaitingAfterUpdate(cluster: ClusterStatus | null): boolean {
  return cluster !== null && cluster.lostMajority !== null && cluster.members.every(({ vote }) => !vote);
}
