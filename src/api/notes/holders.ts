/** Which laptops have a note's last change. Each answer claims only what is known. */
import type { MemberStatus } from '../cluster/member-status.ts';
import type { BinLine } from './bin.ts';
import type { NoteLine } from './notes.ts';

export type HeldChange = Pick<NoteLine, 'changedIndex' | 'touchedIndex' | 'waiting' | 'draftHolders' | 'received'>;
type Knowledge = Pick<MemberStatus, 'self' | 'cluster' | 'sightings'>;

/** Returns the entry that a laptop needs in order to have every committed change of a note, of any kind. */
export const requiredIndex = (change: Pick<HeldChange, 'changedIndex' | 'touchedIndex'>): number =>
  change.touchedIndex ?? change.changedIndex;

/** Returns the other laptops that are known to have the change on disk. */
export function otherHolders(change: HeldChange, { self, cluster, sightings }: Knowledge): string[] {
  if (change.waiting) return (change.draftHolders ?? []).filter((member) => member !== self.member);
  const storedIndexOf = (laptop: string): number => sightings.find(({ member }) => member === laptop)?.storedIndex ?? 0;
  return (cluster?.members ?? [])
    .filter(({ member, matchIndex }) => Math.max(matchIndex ?? 0, storedIndexOf(member)) >= requiredIndex(change))
    .flatMap(({ member }) => (member === self.member ? [] : member));
}

/** A commit proves that another laptop has the change, unless this laptop has the only vote. */
export function isOnlyHere(change: HeldChange, status: Knowledge): boolean {
  if (change.received === true) return false;
  const needsOtherVote = status.cluster?.members.some(({ self, vote }) => vote && !self) === true;
  return (change.waiting || !needsOtherVote) && otherHolders(change, status).length === 0;
}

/** Counts the notes in the bin whose deletion no other laptop has. */
export function countDeletionsOnlyHere(bin: readonly Pick<BinLine, 'deletedIndex'>[], status: Knowledge): number {
  return bin.filter(({ deletedIndex }) =>
    isOnlyHere({ changedIndex: deletedIndex ?? 0, waiting: deletedIndex === null, draftHolders: null }, status),
  ).length;
}
