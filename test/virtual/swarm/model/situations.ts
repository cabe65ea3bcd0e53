/** Rare situations. A range of seeds reports how many reached each, because one that none reaches is not tested. */
import type { Laptop } from '../../support/laptop.ts';
import { dataPath } from '../../support/member-process.ts';
import { epochOf, isMember, partsOf } from './member-state.ts';

/** Indexed by the number of sides that have compacted the fork. */
const rejoins = [
  'a rejoin while both logs reached back to the fork',
  'a rejoin after one side had compacted the fork',
  'a rejoin after both sides had compacted the fork',
] as const;
const snapshotCrash = 'a crash while a snapshot was being written';

export const situations = [snapshotCrash, 'a recovery', 'several recoveries', ...rejoins] as const;
export type Situation = (typeof situations)[number];

export const snapshotsPath = `${dataPath}/snapshots/`;

/** Call this just before the laptop crashes. */
export function crashSituations({ disk }: Laptop): Situation[] {
  const isWriting = disk.paths().some((path) => path.startsWith(snapshotsPath) && !path.endsWith('.snapshot'));
  return isWriting ? [snapshotCrash] : [];
}

export function rejoinSituations(traveller: Laptop, epoch: number, group: readonly Laptop[]): Situation[] {
  const host = group.find((laptop) => epochOf(laptop) === epoch);
  if (host === undefined || !isMember(traveller)) return [];
  const sides = [traveller, host];
  const forks = sides.flatMap((laptop) => partsOf(laptop).recovery.facts()?.forks ?? []);
  if (forks.length === 0) return [];
  const forkIndex = Math.max(...forks.map(({ last }) => last));
  return [rejoins[sides.filter((laptop) => hasCompacted(laptop, forkIndex)).length]!];
}

/** True if neither the log nor a snapshot can give the state at this index any more. */
function hasCompacted(laptop: Laptop, index: number): boolean {
  const { consensus, snapshotStore } = partsOf(laptop);
  return consensus.status().firstIndex > index && snapshotStore.all.every(({ id }) => id.index > index);
}
