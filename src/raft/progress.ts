import { invariant } from './invariant.ts';
import { limits } from './limits.ts';
import { asLogIndex } from './types.ts';
import type { LogIndex, SnapshotMetadata } from './types.ts';

interface InFlightAppend {
  readonly lastIndex: LogIndex;
  readonly bytes: number;
}

/** The replication mode for one follower. */
type Sending =
  /** The leader does not know yet where the two logs match. It sends one append at a time until one is accepted. */
  | { readonly type: 'probing'; readonly awaitingAnswer: boolean }
  /** The logs match up to `matchIndex`. The leader pipelines appends, up to the in-flight limits. */
  | { readonly type: 'replicating'; readonly inFlight: InFlightAppend[] }
  /** The follower needs compacted entries. The leader offers and sends a snapshot, and no entries meanwhile. */
  | { readonly type: 'snapshotting'; readonly attempt: SnapshotAttempt };

/** Identified by `session`. Messages about another session are outdated. */
export interface SnapshotAttempt {
  readonly session: number;
  readonly snapshot: SnapshotMetadata;
  readonly isAccepted: boolean;
}

/** Tracks the leader's attempt to tell a member that it was removed. */
export interface PendingRemoval {
  /** The index of the entry that removes the member. */
  readonly removedAt: LogIndex;
  /** When the leader gives up, or null until the removal is committed. */
  readonly untilMs: number | null;
}

/** A round in which a learner catches up (dissertation §4.2.1). */
interface CatchUpRound {
  readonly targetIndex: LogIndex;
  readonly startedAtMs: number;
}

/**
 * The replication progress of one member, as its leader knows it (nextIndex and matchIndex in figure 2, §5.3).
 *
 * Invariant: `0 <= matchIndex < nextIndex`.
 *
 * A member may be removed, lose its disk, and be added again within one term. The old acknowledgements must not count
 * then. So each new member gets a new `Progress` and a new round, `firstRound`, and answers to earlier rounds are
 * ignored.
 */
export class Progress {
  #match = asLogIndex(0);
  #next: LogIndex;
  #sending: Sending = { type: 'probing', awaitingAnswer: false };

  readonly firstRound: number;
  /** The latest round that this member answered. */
  ackedRound = 0;
  /** When the first round after an idle interval began. The member owed no response before then, so it was not silent. */
  askedAtMs: number;
  /** When this member last answered, or null if it has not. */
  heardAtMs: number | null = null;
  /** The highest commit index that this member received and has the entries for. */
  sentCommitIndex = asLogIndex(0);
  /** The index of the latest command proposed by this member. */
  ownCommandIndex = asLogIndex(0);
  /** True if the last commit did not need this member; see `spare-followers.ts`. */
  isSpare = false;
  entriesSentAtMs = -Infinity;
  /** The entry with which this leader added the member, until the member acknowledges it. Without it, it cannot vote. */
  pendingJoinIndex: LogIndex | null = null;
  removal: PendingRemoval | null = null;
  /** True if this member last reported a full disk. */
  isFull = false;
  /** True if this member last reported that it is giving up its vote to go offline. */
  isResting = false;
  /**
   * True after a snapshot, until the entries written meanwhile have arrived. Compacting them would require a new
   * snapshot.
   */
  needsLogAfterSnapshot = false;
  catchUp: CatchUpRound;

  constructor(nextIndex: LogIndex, firstRound: number, startedAtMs: number) {
    this.#next = nextIndex;
    this.firstRound = firstRound;
    this.askedAtMs = startedAtMs;
    this.catchUp = { targetIndex: asLogIndex(nextIndex - 1), startedAtMs };
    this.#check();
  }

  /** The durable log of this member matches the leader's log up to here. */
  get matchIndex(): LogIndex {
    return this.#match;
  }

  /** The next entry to send. */
  get nextIndex(): LogIndex {
    return this.#next;
  }

  get state(): Sending['type'] {
    return this.#sending.type;
  }

  /** Limits the appends in flight. */
  get canSendEntries(): boolean {
    if (this.#sending.type === 'snapshotting') return false;
    if (this.#sending.type === 'probing') return !this.#sending.awaitingAnswer;
    const { inFlight } = this.#sending;
    const bytes = inFlight.reduce((sum, append) => sum + append.bytes, 0);
    return inFlight.length < limits.inFlightAppends && bytes < limits.inFlightBytes;
  }

  /** Records that entries up to `lastIndex` were sent. */
  sentEntries(lastIndex: LogIndex, bytes: number): void {
    invariant(lastIndex >= this.#next, 'entries are sent in order');
    invariant(this.#sending.type !== 'snapshotting', 'no entries are sent before the snapshot arrived');
    if (this.#sending.type === 'probing') {
      this.#sending = { type: 'probing', awaitingAnswer: true };
    } else {
      this.#sending.inFlight.push({ lastIndex, bytes });
      this.#next = asLogIndex(lastIndex + 1);
    }
    this.#check();
  }

  /**
   * Records an acknowledgement. Acknowledgements may arrive in any order, because only the highest `matchIndex` counts.
   */
  accepted(matchIndex: LogIndex, isFull = false): void {
    this.isFull = isFull;
    if (this.pendingJoinIndex !== null && matchIndex >= this.pendingJoinIndex) this.pendingJoinIndex = null;
    this.#match = asLogIndex(Math.max(this.#match, matchIndex));
    this.#next = asLogIndex(Math.max(this.#next, this.#match + 1));
    if (this.#sending.type === 'snapshotting') {
      // The next entries must follow the snapshot. An acknowledgement from before its arrival changes nothing yet.
      if (this.#match < this.#sending.attempt.snapshot.index) return this.#check();
      this.needsLogAfterSnapshot = true;
      this.#sending = { type: 'replicating', inFlight: [] };
    } else if (this.#sending.type === 'probing') {
      this.#next = asLogIndex(this.#match + 1);
      this.#sending = { type: 'replicating', inFlight: [] };
    } else if (isFull) {
      // A member with a full disk drops the entries in flight. They are resent when it has disk space.
      this.#next = asLogIndex(this.#match + 1);
      this.#sending = { type: 'replicating', inFlight: [] };
    } else {
      this.#sending = {
        type: 'replicating',
        inFlight: this.#sending.inFlight.filter((append) => append.lastIndex > this.#match),
      };
    }
    this.#check();
  }

  /**
   * Records that the member rejected the entries after `rejectedIndex`. The logs may match at `suggestedIndex`. Answers
   * to outdated appends change nothing.
   */
  rejected(rejectedIndex: LogIndex, suggestedIndex: LogIndex): void {
    if (this.#sending.type === 'snapshotting') return; // the answer to a heartbeat, before the snapshot arrived
    const stale =
      this.#sending.type === 'probing'
        ? rejectedIndex !== this.#next - 1
        : rejectedIndex <= this.#match || rejectedIndex >= this.#next;
    if (stale || rejectedIndex <= this.#match) return;
    this.#next = asLogIndex(Math.max(this.#match + 1, Math.min(suggestedIndex + 1, rejectedIndex)));
    this.#sending = { type: 'probing', awaitingAnswer: false };
    this.#check();
  }

  /** The snapshot that is offered or sent. */
  get snapshotAttempt(): SnapshotAttempt | null {
    return this.#sending.type === 'snapshotting' ? this.#sending.attempt : null;
  }

  /** Starts a snapshot transfer, because the member needs compacted entries. Nothing else is sent until it ends. */
  offerSnapshot(session: number, snapshot: SnapshotMetadata): void {
    invariant(snapshot.index > this.#match, 'a snapshot contains entries that the member lacks');
    this.#sending = { type: 'snapshotting', attempt: { session, snapshot, isAccepted: false } };
    this.#next = asLogIndex(snapshot.index + 1);
    this.#check();
  }

  /** @returns true if the data must be sent now, because this is the first answer to the current attempt */
  snapshotAccepted(session: number): boolean {
    const attempt = this.snapshotAttempt;
    if (attempt === null || attempt.session !== session || attempt.isAccepted) return false;
    this.#sending = { type: 'snapshotting', attempt: { ...attempt, isAccepted: true } };
    return true;
  }

  /**
   * The snapshot transfer failed.
   *
   * @returns true if this was the current attempt
   */
  snapshotFailed(session: number): boolean {
    if (this.snapshotAttempt?.session !== session) return false;
    this.restartProbing();
    // The next heartbeat probes again. An immediate retry could fail in a loop.
    this.#sending = { type: 'probing', awaitingAnswer: true };
    return true;
  }

  /**
   * Called when the connection closes or opens, since in-flight messages may be lost. `matchIndex` is reset to 0 because, in a
   * two-voter cluster, the peer may return with an older copy of its data directory and would reject every append after the
   * old `matchIndex`.
   */
  restartProbing(): void {
    if (this.#sending.type !== 'probing') this.#next = asLogIndex(this.#match + 1);
    this.#match = asLogIndex(0);
    this.#sending = { type: 'probing', awaitingAnswer: false };
    this.needsLogAfterSnapshot = false;
    this.isFull = false;
    this.sentCommitIndex = asLogIndex(0);
    this.#check();
  }

  #check(): void {
    invariant(this.#match >= 0 && this.#match < this.#next, () => `match ${this.#match} < next ${this.#next}`);
  }
}
