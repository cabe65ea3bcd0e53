import { sanitizeName } from '../../notes/text/names.ts';
import { recoverFromLostMajority, type Recovery } from '../../raft/initial-state.ts';
import type { EntryRun, LogEntry } from '../../raft/types.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import type { Fork, RecoveryFacts } from '../../storage/types.ts';
import { openCluster } from '../../replica/disk/open-cluster.ts';
import { withBlocked, type RecoveryPlan } from '../../membership/recovery/recovery-facts.ts';
import type { MemberRecord } from '../../replica/disk/member-record.ts';

const maxFormer = 64;
const maxForks = 8;
const maxTerms = 100;

/**
 * Makes a stopped member the only member of its cluster: see `recoverFromLostMajority`. A single log write changes the
 * epoch, so a crash leaves either the old one or the new one. The `RecoveryFacts` are saved to `member.json` before
 * that write, and move to a register later. They are ignored unless their epoch matches the log's.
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
    const { lost = [] } = plan;
    await record.save({
      recovery: withBlocked(factsOf(plan, recovery, kept), lost),
      recoveryEndsInvites: lost.length > 0 || undefined,
    });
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
    byName: sanitizeName(ownName, self.slice(0, 8)),
    atMs: nowMs,
    former: [...former].slice(0, maxFormer),
    ...(before?.blocked && { blocked: before.blocked.filter((laptop) => !former.has(laptop)) }),
    forks: [left, ...(before?.forks ?? [])].slice(0, maxForks),
  };
}

/** Returns the first index of each of the latest terms. */
export function termsOf(entries: Iterable<LogEntry>): [term: number, from: number][] {
  const terms: [number, number][] = [];
  for (const { term, index: from } of entries) if (terms.at(-1)?.[0] !== term) terms.push([term, from]);
  return terms.slice(-maxTerms);
}
