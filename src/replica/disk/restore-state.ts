import { snapshotFromWire, snapshotToWire } from '../../network/codec/message-codec.ts';
import { SnapshotError } from '../../notes/encoding/snapshot-error.ts';
import type { SnapshotOrigin } from '../../notes/state/note-stamps.ts';
import { NotesState } from '../../notes/state/state-machine.ts';
import { StateRestorer } from '../../notes/state/state-restorer.ts';
import type { SnapshotMetadata } from '../../raft/types.ts';
import { SnapshotDamagedError } from '../../storage/errors.ts';
import type { OpenedSnapshots } from '../../storage/snapshot/snapshot-store.ts';
import type { LogPosition, SnapshotStore, StoredSnapshot } from '../../storage/types.ts';
import { logger } from '../../system/logger.ts';
import { DecodeError, guardDecode } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import { nextTurn, type Clock } from '../../system/clock.ts';

/** The state that a member starts from. The log contains all later changes. */
export interface RestoredState {
  /** Null if the member starts without a snapshot. */
  readonly snapshot: SnapshotMetadata | null;
  readonly notes: NotesState;
}

/** The log begins after the newest readable snapshot, so the entries between them are lost on this laptop. */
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
 * Restores the newest readable snapshot that the log continues from.
 *
 * @throws SnapshotMissingError, or SnapshotError if the snapshot has a newer format
 */
export async function restoreNewest(
  clock: Clock,
  { store, damaged }: OpenedSnapshots,
  base: LogPosition,
): Promise<RestoredState> {
  for (const stored of store.all) {
    if (stored.id.index < base.index) break;
    try {
      const snapshot = decodeSnapshotMetadata(stored.metadata);
      return { snapshot, notes: await restoreStateFrom(clock, store.read(stored.id), { origin: 'own' }) };
    } catch (error) {
      if (!isDamage(error)) throw error;
      logger.error(`the snapshot of entry ${stored.id.index} cannot be read: ${String(error)}`);
    }
  }
  if (base.index > 0) throw new SnapshotMissingError(base, damaged);
  return { snapshot: null, notes: new NotesState() };
}

function isDamage(error: unknown): boolean {
  if (error instanceof SnapshotError) return error.problem !== 'newer-format';
  return error instanceof SnapshotDamagedError || error instanceof DecodeError;
}

/** Throws SnapshotDamagedError or SnapshotError. */
export function restoreState(clock: Clock, store: SnapshotStore, snapshot: StoredSnapshot): Promise<NotesState> {
  return restoreStateFrom(clock, store.read(snapshot.id));
}

/** Deserialises a state, yielding to the event loop as it goes. Throws SnapshotError, or any error from `pieces`. */
export async function restoreStateFrom(
  clock: Clock,
  pieces: AsyncIterable<Uint8Array>,
  { origin, progress }: { readonly origin?: SnapshotOrigin; readonly progress?: (bytes: number) => void } = {},
): Promise<NotesState> {
  const restorer = new StateRestorer(origin);
  let bytes = 0;
  for await (const piece of pieces) {
    for (let at = 0; at < piece.length; at += bytesPerTurn) {
      restorer.push(piece.subarray(at, at + bytesPerTurn));
      await nextTurn(clock);
    }
    bytes += piece.length;
    progress?.(bytes);
  }
  return restorer.finish();
}
/** How much to restore before yielding to the event loop, which takes a few milliseconds. */
const bytesPerTurn = 128 * 1024;

/** Restores a state while its snapshot is still arriving. Do not use the state before the snapshot is installed. */
export class StateRestoration {
  readonly state: Promise<NotesState>;
  #failure: { readonly error: unknown } | null = null;

  constructor(clock: Clock, data: AsyncIterable<Uint8Array>) {
    this.state = restoreStateFrom(clock, data);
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
