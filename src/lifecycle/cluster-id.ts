/** A restored cluster's ID proves its origin, so that any of its members can recognise the backup that it came from. */
import { createHash } from 'node:crypto';
import type { BackupLine } from '../api/contract.ts';
import type { Randomness } from '../system/randomness.ts';

export type ClusterOrigin = Pick<BackupLine, 'clusterId' | 'index'>;

const halfLength = 16;

export function newClusterId(random: Randomness, origin: ClusterOrigin | undefined): string {
  const id = random.bytes(16).toString('hex');
  return origin === undefined ? id : withOrigin(id, origin);
}

export function isRestoredFrom(id: string, backup: ClusterOrigin): boolean {
  return id === withOrigin(id, backup);
}

/** Replaces the second half of the ID with a hash of the first half and the origin. */
function withOrigin(id: string, { clusterId, index }: ClusterOrigin): string {
  const half = id.slice(0, halfLength);
  return half + createHash('sha256').update(`${half} ${clusterId} ${index}`).digest('hex').slice(0, halfLength);
}
