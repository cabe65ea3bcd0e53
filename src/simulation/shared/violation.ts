/** The guarantees that the simulation checks. A failure is reported under one of these names. */
export const invariantNames = [
  // Figure 3 of the Raft paper.
  'election-safety',
  'leader-append-only',
  'log-matching',
  'leader-completeness',
  'state-machine-safety',
  // Terms, votes and commits.
  'committed-is-durable',
  'committed-never-changes',
  'current-term-commit',
  'term-never-decreases',
  'one-vote-per-term',
  'commit-never-decreases',
  'applied-in-order',
  'index-order',
  'match-is-durable',
  'durable-before-sent',
  // Leaders.
  'elected-by-a-quorum',
  'elected-with-newest-log',
  'transfer-ends',
  'transfer-succeeds',
  'heartbeats-in-time',
  'leader-undisturbed',
  // Sizes.
  'within-limits',
  'log-is-compacted',
  // Membership.
  'change-after-own-commit',
  'one-change-at-a-time',
  'quorums-intersect',
  'removed-leader-steps-down',
  'configuration-in-force',
  'promoted-under-load',
  'graceful-shutdown',
  'votes-are-kept',
  'majority-commits',
  'observers-never-decide',
  // Clients.
  'applied-once',
  'no-stale-read',
  'read-confirmed-by-a-quorum',
  'linearizability',
  // Snapshots and recovery.
  'snapshot-matches-log',
  'epochs-are-separate',
  'recovery-keeps-the-log',
  // Progress.
  'converges-after-faults',
  'serves-after-faults',
  'progress-in-partial-fault',
  'states-agree',
  // General correctness of the core's implementation.
  'correct-message-accepted',
  'impossible-number-rejected',
  'no-timer-in-the-past',
  'no-livelock',
  'no-exception',
] as const;

export type InvariantName = (typeof invariantNames)[number];

/** Thrown when the core breaks a guarantee. */
export class Violation extends Error {
  override readonly name = 'Violation';
  readonly invariant: InvariantName;

  constructor(invariant: InvariantName, description: string) {
    super(description);
    this.invariant = invariant;
  }
}

export function violated(invariant: InvariantName, description: string): never {
  throw new Violation(invariant, description);
}
