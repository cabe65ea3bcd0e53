import type { ClusterStatus } from './cluster-status.ts';

/** Counters and durations of this laptop since its member started. */
export interface MetricsReport {
  readonly startedAtMs: number;
  /** The CPU time of the member. */
  readonly processorMs: number;
  readonly memory: {
    /** The memory of the process of the member. */
    readonly residentBytes: number;
    /** The part that JavaScript objects use. */
    readonly heapBytes: number;
  };
  /** The number of commands that this laptop applied. */
  readonly commands: number;
  /** The merges of this laptop whose rules would have lost or invented a word, so that the gate kept the text (docs/development/merging.md). */
  readonly mendedMerges: number;
  /**
   * The time from the moment when an entry was appended until a majority had stored it. Measured on the leader, so these are
   * only the entries of the time in which this laptop led.
   */
  readonly timeToMajority: DurationMetrics;
  /** The time in which this disk makes log entries, terms and votes durable. */
  readonly diskWrites: DurationMetrics;
  readonly elections: {
    /** The number of elections that this laptop started, and the number that it won. */
    readonly started: number;
    readonly won: number;
    /** The number of new leaders that this laptop followed or was. */
    readonly leaders: number;
  };
  readonly snapshots: { readonly taken: number; readonly sent: number; readonly installed: number };
  /** The present state. Null: this laptop is in no cluster. */
  readonly cluster:
    | (Pick<ClusterStatus, 'role' | 'term' | 'lastIndex' | 'commitIndex' | 'appliedIndex' | 'snapshotIndex'> & {
        /** The number of members, and the number that this laptop can reach. Both include this laptop. */
        readonly members: number;
        readonly reachable: number;
      })
    | null;
}

export interface DurationMetrics {
  readonly count: number;
  readonly totalMs: number;
  /** `count`: the number of durations up to `upToMs`, so it includes those of the shorter buckets. */
  readonly buckets: readonly { readonly upToMs: number; readonly count: number }[];
}
