import { asPersistId } from '../../raft/types.ts';
import type { Effect, HardState, LogEntry, MemberId, Restored, SnapshotMetadata, Term } from '../../raft/types.ts';
import type { RecoveryWrite } from '../shared/core-module.ts';

export type PersistEffect = Extract<Effect, { type: 'persist' }>;

export interface VirtualSnapshot {
  readonly metadata: SnapshotMetadata;
  /** The serialised state machine. */
  readonly data: Uint8Array;
}

/** A snapshot that a leader has announced to a member. */
export interface AwaitedSnapshot {
  readonly from: MemberId;
  readonly term: Term;
  readonly session: number;
  readonly snapshot: SnapshotMetadata;
  readonly epoch: number;
}

/** The chunks of a snapshot that have arrived from another member. */
export interface PartialSnapshot {
  readonly epoch: number;
  readonly index: number;
  readonly term: number;
  readonly chunks: Uint8Array[];
  /** The number of chunks that survive a crash. */
  synced: number;
}

/**
 * A member's simulated disk. Writes are atomic, as in `src/storage`, so a torn write has no effect. A prefix of the
 * unsynced writes may survive a crash.
 */
export class VirtualDisk {
  hardState: HardState;
  snapshot: VirtualSnapshot | null = null;
  /** Every snapshot ever stored here, by index. The core may only learn of one after it has been superseded. */
  readonly snapshots = new Map<number, VirtualSnapshot>();
  /** The snapshot that is being received. */
  partial: PartialSnapshot | null = null;
  #firstIndex = 1;
  #entries: LogEntry[];
  /** A hard state that only advances the commit index and has not been synced, so a crash may lose it. */
  #unsynced: HardState | null = null;

  constructor(hardState: HardState, entries: readonly LogEntry[]) {
    this.hardState = hardState;
    this.#entries = [...entries];
  }

  get lastIndex(): number {
    return Math.max(this.#firstIndex + this.#entries.length - 1, this.snapshot?.metadata.index ?? 0);
  }

  copy(): VirtualDisk {
    const copy = new VirtualDisk(this.hardState, this.#entries);
    copy.#firstIndex = this.#firstIndex;
    copy.snapshot = this.snapshot;
    for (const [index, snapshot] of this.snapshots) copy.snapshots.set(index, snapshot);
    return copy;
  }

  /** True if a restart from this disk would find the entry with this index and term, in the log or in the snapshot. */
  holds(index: number, term: number): boolean {
    if (index <= (this.snapshot?.metadata.index ?? 0)) return true;
    return this.#entries[index - this.#firstIndex]?.term === term;
  }

  write(write: PersistEffect): void {
    const entries = this.#entries;
    if (write.resetTo !== null) {
      entries.length = 0;
      this.#firstIndex = write.resetTo.index + 1;
    }
    if (write.truncateFrom !== null) entries.length = Math.max(0, write.truncateFrom - this.#firstIndex);
    for (const entry of write.entries) {
      if (entry.index !== this.#firstIndex + entries.length)
        throw new Error(`The core writes entry ${entry.index} out of order.`);
      entries.push(entry);
    }
    if (write.hardState === null) return;
    if (write.mustSync) {
      this.hardState = write.hardState;
      this.#unsynced = null;
    } else {
      this.#unsynced = write.hardState;
    }
  }

  storeSnapshot(snapshot: VirtualSnapshot): void {
    this.snapshots.set(snapshot.metadata.index, snapshot);
    if (snapshot.metadata.index > (this.snapshot?.metadata.index ?? 0)) this.snapshot = snapshot;
  }

  /** Returns the chunks received for this snapshot, discarding any that belong to a different one. */
  partialOf({ epoch, snapshot: { index, term } }: AwaitedSnapshot): PartialSnapshot {
    const { partial } = this;
    if (partial !== null && partial.epoch === epoch && partial.index === index && partial.term === term) return partial;
    this.partial = { epoch, index, term, chunks: [], synced: 0 };
    return this.partial;
  }

  /** Persists the recovery from a lost majority in one write. */
  recover({ hardState, resetTo, entry }: RecoveryWrite): void {
    this.write({
      type: 'persist',
      persistId: asPersistId(0),
      resetTo,
      truncateFrom: null,
      entries: [entry],
      hardState,
      mustSync: true,
    });
  }

  /** Deletes the log entries up to and including `through`. */
  compact(through: number): void {
    const count = Math.min(through - this.#firstIndex + 1, this.#entries.length);
    if (count <= 0) return;
    this.#entries.splice(0, count);
    this.#firstIndex += count;
  }

  /** @param keepsUnsynced whether writes without a sync survive. */
  crash(keepsUnsynced: boolean): void {
    if (keepsUnsynced && this.#unsynced !== null) this.hardState = this.#unsynced;
    this.#unsynced = null;
    const { partial } = this;
    if (partial !== null) partial.chunks.length = Math.min(partial.synced, partial.chunks.length);
  }

  restored(): Restored {
    return { hardState: this.hardState, snapshot: this.snapshot?.metadata ?? null, entries: [...this.#entries] };
  }
}
