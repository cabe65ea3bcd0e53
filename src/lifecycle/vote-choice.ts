import type { VoteRule } from '../raft/types.ts';
import type { ClusterParts } from '../cluster/cluster-parts.ts';
import { ApiError } from '../rpc/errors.ts';
import type { MemberEvents } from '../rpc/member-events.ts';
import type { CurrentCluster } from './current-cluster.ts';

type VoteChoiceParts = Pick<ClusterParts, 'consensus' | 'self' | 'trusted'>;

const choiceTimeoutMs = 10_000;

/**
 * Sets the vote policy for offline members. Resolves once it is committed.
 *
 * @throws ApiError
 */
export async function setVotes(parts: VoteChoiceParts, votes: VoteRule, timeoutMs: number): Promise<void> {
  const { self, consensus } = parts;
  await consensus.change([{ type: 'set-votes', member: self, votes }], timeoutMs);
}

/** Applies this policy to any cluster that has none yet. */
export function applyDefaultVotePolicy(current: CurrentCluster, events: MemberEvents, votes: VoteRule): void {
  let isChoosing = false;
  const choose = async (parts: VoteChoiceParts): Promise<void> => {
    // Catch up first, because another laptop may already have chosen one.
    await parts.consensus.read(choiceTimeoutMs);
    if (isUndecided(parts)) await setVotes(parts, votes, choiceTimeoutMs);
  };
  events.statusChanged.listen(() => {
    const parts = current.cluster?.parts;
    if (isChoosing || parts === undefined || !isUndecided(parts)) return;
    isChoosing = true;
    choose(parts)
      .catch((error: unknown) => {
        // Retried on the next status change.
        if (!(error instanceof ApiError)) events.halt(error);
      })
      .finally(() => (isChoosing = false));
  });
}

function isUndecided({ self, consensus, trusted }: VoteChoiceParts): boolean {
  const { configuration, leader } = consensus.status();
  const mayChoose = leader !== null && !trusted.isObserver(self);
  return configuration.votes === undefined && mayChoose;
}
