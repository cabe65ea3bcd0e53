/**
 * The payload of the `trace` event: Raft events from the real members, for the lab's live view. They contain no note
 * text. The window reads entries from its own member's `log`.
 *
 * Only subscribe to `trace` while someone is watching, because it makes every member record and send every event. A
 * client that reads too slowly misses events, and receives a new `state` instead.
 *
 * A large cluster (see `traceDelayMs`) only traces every tenth command, plus the first one after a pause. The next
 * `appended`, `stored` and `committed` events cover the skipped commands.
 */
import { smallClusterSize } from '../../raft/small-cluster.ts';

export interface TraceBatch {
  /** Ordered by time, except that a message is never received before it is sent. */
  readonly lines: readonly TraceLine[];
  /**
   * Whether these are past events (`role`, `vote` and `group`), which members retain for ten minutes. They are sent
   * first when someone starts watching, and again to fill the gap when a member reconnects, in which case they predate
   * earlier lines. For live events, `atMs` never decreases.
   */
  readonly isPast: boolean;
  /** Set if other members' events are arriving late because the network is busy. */
  readonly lags?: true;
}

export interface TraceLine {
  /** The member on which the event happened. */
  readonly member: string;
  /** Unix time on this laptop's clock. Other members' times are corrected by the measured clock offset. */
  readonly atMs: number;
  /**
   * The time on the member's own clock, which is the same for every watcher, and how far ahead of this laptop's that clock
   * is. Unlike `atMs`, it is not adjusted to keep the lines in order. Absent for `lost`.
   */
  readonly clock?: { readonly atMs: number; readonly offsetMs: number };
  readonly event: TracedEvent;
}

export type TracedEvent =
  /**
   * The member's full state. Sent when someone starts watching, after events were dropped due to overload, and after a
   * snapshot replaced the log. A member's live events are always preceded by one.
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
  /** Any other message. `id` is unique per sender until it restarts. */
  | {
      readonly type: 'sent';
      readonly id: number;
      readonly to: string;
      readonly kind: TracedMessageKind;
      readonly term: number;
      /** The last entry or snapshot that the message carries or acknowledges, or 0 if none. */
      readonly index: number;
    }
  /** Matches the earlier `sent` event from the member `from` with the same `id`. */
  | { readonly type: 'received'; readonly id: number; readonly from: string }
  /** The entries are not on disk yet. */
  | ({ readonly type: 'appended' } & TracedEntries)
  /** Deleted this entry and all later ones, because they conflicted with the leader's log. */
  | { readonly type: 'truncated'; readonly from: number }
  /** The entries up to `index` are on disk, and the write took `tookMs`. */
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
  /** The last entry covered by the latest snapshot, or 0 if there is none. */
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
 * Returns how long a member of a large cluster batches events, which also delays them. This limits it to 20 responses
 * per second even if everyone is watching. Returns 0 for a small cluster, which traces everything immediately.
 */
export const traceDelayMs = (members: number): number => (members > smallClusterSize ? 50 * members : 0);

/** The maximum size of a trace recording file. */
export const maxRecordingBytes = 16_000_000;
