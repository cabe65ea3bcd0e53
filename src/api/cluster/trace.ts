/**
 * The event `trace`: events of the real members, for the live view of the lab. They contain no note text: the window reads
 * entries from the log of its own member (`log`).
 *
 * Subscribe to `trace` only while a person watches, because all members then record and send every event. A client that reads
 * too slowly misses events, and receives a new `state`.
 *
 * A large cluster (see `traceDelayMs`) traces only every tenth command, and the first one after a pause. The next `appended`,
 * `stored` and `committed` include the commands between them.
 */
import { smallClusterSize } from '../../raft/small-cluster.ts';

export interface TraceBatch {
  /** In order: a message is received after it was sent, and otherwise the time decides. */
  readonly lines: readonly TraceLine[];
  /**
   * True: the members kept these events of the last ten minutes (`role`, `vote` and `group`). They come first when somebody
   * begins to watch. They come again when a member is back, for the time of its absence, and are then older than earlier
   * lines. False: `atMs` is never smaller than in an earlier line.
   */
  readonly isPast: boolean;
  /** The network is busy, so the events of other members come late. */
  readonly lags?: true;
}

export interface TraceLine {
  /** The member on which the event happened. */
  readonly member: string;
  /** Milliseconds since 1970 on the clock of this laptop. The times of other members are corrected by the measured offset. */
  readonly atMs: number;
  readonly event: TracedEvent;
}

export type TracedEvent =
  /**
   * The complete state: when somebody begins to watch, after events were dropped because there were too many, and after a
   * snapshot replaced the log. All live events of a member follow such a line.
   */
  | ({ readonly type: 'state' } & TracedState)
  /** This laptop lost the connection to the member. A new `state` follows when the member is back. */
  | { readonly type: 'lost' }
  | { readonly type: 'role'; readonly role: TracedRole; readonly term: number; readonly leader: string | null }
  | {
      readonly type: 'vote';
      readonly term: number;
      readonly candidate: string;
      readonly granted: boolean;
      readonly isPreVote: boolean;
    }
  /** The leader sent a heartbeat to all others. Their answers are not traced. */
  | { readonly type: 'heartbeat'; readonly term: number }
  /** Any other message. `id` is unique among the messages of the sender until it restarts. */
  | {
      readonly type: 'sent';
      readonly id: number;
      readonly to: string;
      readonly kind: TracedMessageKind;
      readonly term: number;
      /** The last entry or snapshot that the message carries or confirms. 0: none. */
      readonly index: number;
    }
  /** An earlier line `sent` of the member `from` has the same `id`. */
  | { readonly type: 'received'; readonly id: number; readonly from: string }
  /** The entries are not on the disk yet. */
  | ({ readonly type: 'appended' } & TracedEntries)
  /** Deleted this entry and all later ones, because they conflicted with the leader's log. */
  | { readonly type: 'truncated'; readonly from: number }
  /** The entries up to `index` are on the disk. `tookMs`: the duration of the write. */
  | { readonly type: 'stored'; readonly index: number; readonly tookMs: number }
  | { readonly type: 'committed'; readonly index: number }
  | ({ readonly type: 'group'; readonly index: number } & TracedGroup)
  | { readonly type: 'transfer'; readonly to: string }
  | { readonly type: 'snapshot-taken' | 'snapshot-installed'; readonly index: number }
  | { readonly type: 'snapshot-sent'; readonly index: number; readonly to: string }
  | { readonly type: 'stepped-down'; readonly reason: 'disk-stalled' | 'no-quorum' | 'removed' };

export interface TracedState extends TracedGroup {
  readonly role: TracedRole;
  readonly term: number;
  readonly leader: string | null;
  readonly votedFor: string | null;
  readonly commitIndex: number;
  readonly lastIndex: number;
  readonly durableIndex: number;
  /** Entries up to this one are in the latest snapshot. 0: no snapshot. */
  readonly snapshotIndex: number;
  /** The last `tracedEntries` entries of the log, the oldest first. */
  readonly log: readonly TracedEntries[];
}

export const tracedEntries = 50;

/** Entries of one kind and one term, from index `from` to index `to`. */
export interface TracedEntries {
  readonly from: number;
  readonly to: number;
  readonly term: number;
  readonly kind: TracedEntryKind;
}

/** A configuration of the cluster. */
export interface TracedGroup {
  readonly voters: readonly string[];
  /** The voters of the old configuration during a joint change. Both majorities count. */
  readonly votersOutgoing: readonly string[];
  readonly learners: readonly string[];
}

export type TracedRole = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

export type TracedEntryKind = 'command' | 'no-op' | 'configuration';

export type TracedMessageKind = (typeof tracedMessageKinds)[number];
export const tracedMessageKinds = [
  'entries',
  /** The entries up to `index` are on the sender's disk. */
  'stored',
  /** The logs differ at `index`. */
  'conflict',
  'pre-vote-request',
  'pre-vote',
  'vote-request',
  'vote',
  /** Rejects a vote or pre-vote. */
  'no-vote',
  'snapshot',
  /** A command on its way to the leader. */
  'command',
  /** The leader hands over its leadership. */
  'campaign-now',
  'other',
] as const;

/**
 * Returns the time for which a member of a large cluster collects events, by which all events are later. It then sends 20 answers
 * per second even if everybody watches. 0: the cluster is small, and traces everything at once.
 */
export const traceDelayMs = (members: number): number => (members > smallClusterSize ? 50 * members : 0);

/** The largest file with a recording of these events. */
export const maxRecordingBytes = 16_000_000;
