/** Finds where the logs of two epochs diverge. */
import type { LogEntry } from '../../raft/types.ts';
import type { Fork, RecoveryFacts } from '../../storage/types.ts';
import { termsOf } from '../repair/recover-on-disk.ts';

/** The log of an epoch, as far as this laptop has it. */
export interface EpochLog {
  readonly epoch: number;
  readonly committed: number;
  readonly entries: readonly LogEntry[];
  /** The recovery that began the epoch, if there was one. */
  readonly facts: RecoveryFacts | null;
}

/** The entries that a log has from epoch `from`. */
export interface Branch extends Fork {
  /** The epoch that continued these entries, which is `from` itself if the log is still in it. */
  readonly into: number;
}

/** What two logs have from the last epoch that both have been through. */
export interface ForkPoint {
  /** The last entry that both logs are certain to share. */
  readonly commonIndex: number;
  readonly own: Branch;
  readonly theirs: Branch;
}

/** Returns null if no common epoch is known. */
export function forkPointOf(ownLog: EpochLog, theirLog: EpochLog): ForkPoint | null {
  const theirBranches = branchesOf(theirLog);
  for (const own of branchesOf(ownLog)) {
    const theirs = theirBranches.find(({ from }) => from === own.from);
    if (theirs !== undefined) return { commonIndex: lastSharedIndex(own, theirs), own, theirs };
  }
  return null;
}

/** Maps each known term of a branch to its last index. */
export function termEnds({ terms, last }: Branch): Map<number, number> {
  return new Map(terms.map(([term], i) => [term, (terms[i + 1]?.[1] ?? last + 1) - 1]));
}

/**
 * Returns the index after which a recovery has committed entries that the epoch itself may have replaced with others, or Infinity if
 * there are none.
 */
export function undisputedIndex({ from, into, committed, last }: Branch, commonIndex: number): number {
  const certain = Math.max(committed, commonIndex);
  return from !== into && last > certain ? certain : Infinity;
}

/** Returns the part of a log from each epoch that it has been through, latest first. */
export function branchesOf({ epoch, committed, entries, facts }: EpochLog): Branch[] {
  const current = { from: epoch, committed, terms: termsOf(entries), last: entries.at(-1)?.index ?? committed };
  return [current, ...(facts?.forks ?? [])].map((fork, i, all) => ({ ...fork, into: all[i - 1]?.from ?? epoch }));
}

/**
 * Returns the last index at which two branches are known to match. Committed entries are the same in every log of an
 * epoch. Two logs with entries from one term are also both prefixes of that leader's log up to those entries (§5.3),
 * even if one has been compacted past the end of the other.
 */
function lastSharedIndex(own: Branch, theirs: Branch): number {
  const theirEnds = termEnds(theirs);
  const sharedEnds = Array.from(termEnds(own), ([term, end]) => Math.min(end, theirEnds.get(term) ?? 0));
  return Math.max(Math.min(own.committed, theirs.committed), ...sharedEnds);
}
