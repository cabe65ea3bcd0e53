import { fitName } from '../../../notes/text/names.ts';
import { recoverFromLostMajority, type Recovery } from '../../../raft/initial-state.ts';
import type { EntryRun, LogEntry } from '../../../raft/types.ts';
import type { DataDirectory } from '../../../storage/data-directory.ts';
import type { Fork, RecoveryFacts } from '../../../storage/types.ts';
import { openCluster } from '../../disk/open-cluster.ts';
import type { MemberRecord } from '../../shared/member-record.ts';
import type { RecoveryPlan } from '../../cluster/membership/recovery/recovery-facts.ts';

const maxFormer = 64;
const maxForks = 8;
const maxTerms = 100;

/**
 * Makes a stopped member the only member of its cluster: see `recoverFromLostMajority`. A single write to the log changes the
 * epoch, so a crash leaves either the old epoch or the new one. The facts are in `member.json` before that write, and later in a
 * register. Facts whose epoch differs from the epoch of the log are ignored.
 */
export async function recoverOnDisk(
  directory: DataDirectory,
  record: Pick<MemberRecord, 'save'>,
  plan: RecoveryPlan,
  random: () => number,
): Promise<void> {
  const { store, log, state, outbox } = await openCluster(directory);
  try {
    // A converted log ends with a configuration without voters, which other members would reject.
    const last = log.entries.at(log.entries.length - 1);
    const truncateFrom = last?.kind === 'configuration' && last.configuration.voters.length === 0 ? last.index : null;
    const kept = truncateFrom === null ? log : { ...log, entries: log.entries.slice(0, log.entries.length - 1) };
    const recovery = recoverFromLostMajority(plan.self, { ...kept, snapshot: state.snapshot }, random);
    const { hardState, resetTo, entry } = recovery;
    await record.save({ recovery: factsOf(plan, recovery, kept) });
    await store.write({
      resetTo,
      truncateFrom: resetTo === null ? truncateFrom : null,
      entries: [entry],
      hardState,
      mustSync: true,
    });
  } finally {
    await outbox.close();
    await store.close();
  }
}

function factsOf(
  { self, ownName, nowMs, others, before, isRestored }: RecoveryPlan,
  { hardState, entry }: Recovery,
  log: {
    readonly hardState: { readonly epoch: number; readonly commitIndex: number };
    readonly entries: EntryRun;
  },
): RecoveryFacts {
  const left: Fork = {
    from: log.hardState.epoch,
    committed: isRestored ? 0 : log.hardState.commitIndex,
    terms: isRestored ? [] : termsOf(log.entries),
    last: entry.index - 1,
  };
  const former = new Set<string>([...others, ...(before?.former ?? [])]);
  former.delete(self);
  return {
    epoch: hardState.epoch,
    by: self,
    byName: fitName(ownName, self.slice(0, 8)),
    atMs: nowMs,
    former: [...former].slice(0, maxFormer),
    forks: [left, ...(before?.forks ?? [])].slice(0, maxForks),
  };
}

function termsOf(entries: EntryRun): [term: number, from: number][] {
  const terms: [number, number][] = [];
  for (const { term, index: from } of entries) if (terms.at(-1)?.[0] !== term) terms.push([term, from]);
  return terms.slice(-maxTerms);
}

/** The log of a laptop in another epoch, as far as it is known. */
export interface OtherLog {
  readonly epoch: number;
  readonly committed: number;
  readonly entries: readonly LogEntry[];
  /** The recovery that began its epoch, if there was one. */
  readonly facts: RecoveryFacts | null;
}

/**
 * Returns the last index up to which two logs of different epochs are equal for certain. 0: nothing is certain.
 *
 * Within one epoch, committed entries are equal, and so is everything up to an entry with the same index and term (§5.3). Terms of
 * different epochs cannot be compared.
 */
export function commonWith({ forks }: RecoveryFacts, other: OtherLog): number {
  const direct = forks.find(({ from }) => from === other.epoch);
  if (direct !== undefined) {
    const agreed = Math.min(other.committed, direct.committed);
    return Math.max(agreed, lastOfSameTerm(direct, other.entries));
  }
  // Two separate recoveries: both continue the committed entries of an epoch that they have in common.
  for (const fork of forks) {
    const theirs = other.facts?.forks.find(({ from }) => from === fork.from);
    if (theirs !== undefined) return Math.min(theirs.committed, fork.committed);
  }
  return 0;
}

function lastOfSameTerm({ terms, last }: Fork, entries: readonly LogEntry[]): number {
  for (let at = entries.length - 1; at >= 0; at -= 1) {
    const entry = entries[at];
    if (entry === undefined || entry.index > last) continue;
    let term: number | null = null;
    for (const [each, from] of terms) if (from <= entry.index) term = each;
    if (term === entry.term) return entry.index;
  }
  return 0;
}
