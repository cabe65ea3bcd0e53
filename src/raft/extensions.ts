/**
 * Extensions to figure 2 of the Raft paper that affect elections and command delivery. Production members use all of them, but
 * the lab and the simulation can turn them off.
 */
export interface Extensions {
  /** A member asks whether it could win before it starts a new term (dissertation §9.6). */
  readonly preVote: boolean;
  /**
   * A leader steps down if no quorum answers (dissertation §6.2). Only then may members ignore a newer term while their leader
   * is live (§4.2.3): otherwise, a leader without a quorum would prevent every election.
   */
  readonly checkQuorum: boolean;
  /** A member abandons an election it cannot win, and campaigns before its timeout if it knows that the leader is gone. */
  readonly earlyRetries: boolean;
  /**
   * A member sends its commands again until they are applied. Without this, a lost command leaves a gap in its session, so the
   * driver must begin a new session for each command.
   */
  readonly resending: boolean;
}

export const allExtensions: Extensions = { preVote: true, checkQuorum: true, earlyRetries: true, resending: true };
export const noExtensions: Extensions = { preVote: false, checkQuorum: false, earlyRetries: false, resending: false };
