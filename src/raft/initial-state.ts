import { configurationOfOne } from './configuration.ts';
import { limits } from './limits.ts';
import { Log } from './log.ts';
import { asLogIndex, asPersistId, asTerm } from './types.ts';
import type { ConfigurationEntry, HardState, LogPosition, MemberId, Restored, VoteRule } from './types.ts';

/** Returns the initial state of a new cluster: a committed configuration with this member alone. */
export function createCluster(
  self: MemberId,
  votes?: VoteRule,
): Restored & { readonly entries: readonly ConfigurationEntry[] } {
  const index = asLogIndex(1);
  const term = asTerm(1);
  return {
    hardState: { epoch: 0, term, votedFor: self, commitIndex: index },
    snapshot: null,
    entries: [
      {
        kind: 'configuration',
        index,
        term,
        configuration: configurationOfOne(self, votes),
        changes: [{ type: 'create', member: self }],
        requestedBy: self,
      },
    ],
  };
}

/** The initial state of a new member, which gets its log from the leader. */
export const emptyRestored: Restored = {
  hardState: { epoch: 0, term: asTerm(0), votedFor: null, commitIndex: asLogIndex(0) },
  snapshot: null,
  entries: [],
};

/** The changes that `recoverFromLostMajority` makes to a member's disk. Write them as one before the next start. */
export interface Recovery {
  readonly hardState: HardState;
  /** If not null, the log on the disk does not fit the snapshot. Delete that log and continue after this position. */
  readonly resetTo: LogPosition | null;
  readonly entry: ConfigurationEntry;
}

/**
 * Continues with this member alone after a majority was lost for good. A person must confirm this decision.
 *
 * All entries in this member's log count as committed from now on, even if they were not committed before. Entries that
 * only the lost members had are gone.
 *
 * The new epoch keeps members of the old epoch out. They have to join again with an empty log. The epoch is random,
 * because two members that recover separately must not meet in the same epoch.
 *
 * The driver must also begin a new session. A command of this member may have been applied before its entry was on this
 * disk. If only the lost members had that entry, all later commands of the old session would be rejected.
 *
 * @param random uniform in [0, 1)
 */
export function recoverFromLostMajority(
  self: MemberId,
  { hardState, snapshot, entries }: Restored,
  random: () => number,
): Recovery {
  const log = new Log(entries, snapshot);
  const { resetTo } = log.takeUnwritten(asPersistId(0));
  const index = asLogIndex(log.lastIndex + 1);
  const term = asTerm(Math.max(hardState.term, log.lastTerm) + 1);
  const change = { type: 'recover', member: self } as const;
  const configuration = configurationOfOne(self, log.configuration.votes);
  return {
    hardState: {
      epoch: hardState.epoch + 1 + Math.floor(random() * epochSpread),
      term,
      votedFor: self,
      commitIndex: index,
    },
    resetTo,
    entry: { kind: 'configuration', index, term, configuration, changes: [change], requestedBy: self },
  };
}

/**
 * Large enough that two random epochs hardly ever collide, and within the limit of a new member (`limits.numberLead`).
 */
const epochSpread = limits.numberLead / 2;
