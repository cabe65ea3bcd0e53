import type { MemberId } from './types.ts';

export type VoteOutcome = 'won' | 'lost' | 'pending';

/** Defines which sets of members can make a decision. Any two such sets overlap. */
export interface Quorum {
  /**
   * Given each member's value, returns the highest value that a quorum has reached. The value is a log index for commits, a
   * round for reads, or a time for CheckQuorum.
   */
  agreed(reachedBy: (member: MemberId) => number): number;
  /** Returns the result of an election so far. The vote of a member that has not answered is undefined. */
  outcome(voteOf: (member: MemberId) => boolean | undefined): VoteOutcome;
}

/**
 * More than half of the members (§5.2). An empty majority agrees to everything (infinity, won), so a joint quorum (§6)
 * is the minimum of two majorities.
 */
export function majority(members: readonly MemberId[]): Quorum {
  const needed = Math.floor(members.length / 2) + 1;
  return {
    agreed(reachedBy) {
      if (members.length === 0) return Infinity;
      // This runs several times per step on the leader, and insertion sort beats `sort` with a comparator for small clusters.
      const descending: number[] = [];
      for (const member of members) {
        const reached = reachedBy(member);
        let at = descending.length;
        for (; at > 0 && (descending[at - 1] ?? 0) < reached; at -= 1) descending[at] = descending[at - 1] ?? 0;
        descending[at] = reached;
      }
      return descending[needed - 1] ?? -Infinity;
    },
    outcome(voteOf) {
      if (members.length === 0) return 'won';
      const votes = members.map(voteOf);
      const granted = votes.filter((vote) => vote === true).length;
      const unanswered = votes.filter((vote) => vote === undefined).length;
      if (granted >= needed) return 'won';
      return granted + unanswered >= needed ? 'pending' : 'lost';
    },
  };
}

/** Requires both quorums (joint consensus, §6). */
export function joint(one: Quorum, other: Quorum): Quorum {
  return {
    agreed: (reachedBy) => Math.min(one.agreed(reachedBy), other.agreed(reachedBy)),
    outcome(voteOf) {
      const outcomes = [one.outcome(voteOf), other.outcome(voteOf)];
      if (outcomes.includes('lost')) return 'lost';
      return outcomes.includes('pending') ? 'pending' : 'won';
    },
  };
}
