import type { ClusterStatus } from '../../../../src/api/contract.ts';

/** True if the notes were converted from an earlier release, and no laptop has gone on with this one yet. */
export function waitsAfterUpdate(cluster: ClusterStatus | null): boolean {
  return cluster !== null && cluster.lostMajority !== null && cluster.members.every(({ vote }) => !vote);
}
