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

/** The changes that `recoverFromLostMajority` makes to a member's disk. Write them atomically before the next startup. */
export interface Recovery {
  readonly hardState: HardState;
  /** If set, the log on disk does not match the snapshot: delete it and continue after this position. */
  readonly resetTo: LogPosition | null;
  readonly entry: ConfigurationEntry;
}

/**
 * Restarts the cluster with only this member after a majority is permanently lost. A user must confirm this.
 *
 * Every entry in this member's log is treated as committed, whether or not it was. Entries that only the lost members had are
 * gone.
 *
 * A new epoch fences off the old members, which must rejoin with an empty log. It is random so that two members that recover
 * independently do not end up in the same epoch.
 *
 * The driver must also start a new client session. One of this member's commands may have been applied before its entry
 * reached the local disk. If only the lost members had that entry, every later command in the old session would be rejected.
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

/** Large enough that random epochs rarely collide, yet within the jump that a new member accepts (`limits.termOrEpochJump`). */
const epochSpread = limits.termOrEpochJump / 2;
