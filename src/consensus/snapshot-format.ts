import { snapshotFromWire, snapshotToWire } from '../network/codec/message-codec.ts';
import type { SnapshotMetadata } from '../raft/types.ts';
import { SnapshotDamagedError } from '../storage/errors.ts';
import type { OpenedSnapshots } from '../storage/snapshot/snapshot-store.ts';
import type { LogPosition } from '../storage/types.ts';
import { nextTurn, type Clock } from '../system/clock.ts';
import type { Warn } from '../system/warn.ts';
import { DecodeError, guardDecode } from '../wire/checks.ts';
import { raftpad } from '../wire/generated/raftpad.js';

/** Reads a state machine's snapshots. */
export interface SnapshotFormat<State> {
  /** Builds a new state without touching the current one. Each piece is valid until the next one is requested. */
  restore(pieces: AsyncIterable<Uint8Array>): Promise<State>;
  /** Recognises the format's own errors, whose messages may be sent to a peer. */
  problemOf(error: unknown): 'damaged' | 'newer-format' | null;
}

/** The log begins after the newest readable snapshot, so the entries between them are lost on this member. */
export class SnapshotMissingError extends Error {
  override readonly name = 'SnapshotMissingError';
  readonly base: LogPosition;
  /** Damaged snapshots, newest first. */
  readonly damaged: readonly SnapshotDamagedError[];

  constructor(base: LogPosition, damaged: readonly SnapshotDamagedError[]) {
    super(
      `The log begins after entry ${base.index}, and no readable snapshot contains the entries up to there. Nothing was ` +
        'changed. Restore the data directory from a backup, or move it away and join the cluster again.',
    );
    this.base = base;
    this.damaged = damaged;
  }
}

/**
 * Restores the newest readable snapshot that the log continues from. Returns null if the log needs none.
 *
 * @throws SnapshotMissingError, or the format's error if the snapshot is newer than this release
 */
export async function restoreNewestSnapshot<State>(
  format: SnapshotFormat<State>,
  { store, damaged }: OpenedSnapshots,
  base: LogPosition,
  warn: Warn,
): Promise<{ readonly snapshot: SnapshotMetadata; readonly state: State } | null> {
  for (const stored of store.all) {
    if (stored.id.index < base.index) break;
    try {
      const snapshot = decodeSnapshotMetadata(stored.metadata);
      return { snapshot, state: await format.restore(store.read(stored.id)) };
    } catch (error) {
      const isUnreadable = error instanceof SnapshotDamagedError || error instanceof DecodeError;
      if (!isUnreadable && format.problemOf(error) !== 'damaged') throw error;
      warn(`the snapshot of entry ${stored.id.index} cannot be read: ${String(error)}`);
    }
  }
  if (base.index > 0) throw new SnapshotMissingError(base, damaged);
  return null;
}

/** Restores a state while its snapshot is still arriving. Do not use the state before the snapshot is installed. */
export class StateRestoration<State> {
  readonly state: Promise<State>;
  #failure: { readonly error: unknown } | null = null;

  constructor(format: SnapshotFormat<State>, data: AsyncIterable<Uint8Array>) {
    this.state = format.restore(data);
    this.state.catch((error: unknown) => (this.#failure = { error }));
  }

  /** Lets the receiver stop at the first damaged byte instead of receiving the rest. */
  throwIfFailed(): void {
    if (this.#failure !== null) throw this.#failure.error;
  }
}

/** Yields to the event loop after each chunk, because encoding one takes as long as handling many messages. */
export async function* interruptible(clock: Clock, chunks: Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  for (const chunk of chunks) {
    yield chunk;
    await nextTurn(clock);
  }
}

export function encodeSnapshotMetadata(snapshot: SnapshotMetadata): Uint8Array {
  return raftpad.SnapshotMetadata.encode(snapshotToWire(snapshot));
}

/** Throws DecodeError. */
export function decodeSnapshotMetadata(bytes: Uint8Array): SnapshotMetadata {
  return guardDecode('snapshot metadata', () => snapshotFromWire(raftpad.SnapshotMetadata.decode(bytes)));
}
