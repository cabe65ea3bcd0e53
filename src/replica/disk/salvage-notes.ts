import { NotesState } from '../../notes/state/state-machine.ts';
import { asLogIndex, type LogEntry, type LogIndex, type SnapshotMetadata } from '../../raft/types.ts';
import { messageOf } from '../../rpc/errors.ts';
import { exists } from '../../storage/archive.ts';
import type { SalvagedLog } from '../../storage/log/log-salvage.ts';
import { openSnapshotStore } from '../../storage/snapshot/snapshot-store.ts';
import type { StoragePorts } from '../../storage/data-directory.ts';
import type { SnapshotStore } from '../../storage/types.ts';
import type { Clock } from '../../system/clock.ts';
import { isIoError } from '../../storage/errors.ts';
import { restoreStoredState } from './restore-state.ts';
import { decodeSnapshotMetadata } from '../../consensus/snapshot-format.ts';
import { LogReplay } from './log-replay.ts';

/** The readable notes of a member whose log or snapshots are damaged. */
export interface ReadableNotes {
  readonly notes: NotesState;
  /** The index of the last entry in `notes`, at least 1. */
  readonly index: LogIndex;
  /** What a snapshot of `notes` needs, or null before the first entry. */
  readonly metadata: SnapshotMetadata | null;
  /** All entries up to this index were readable. */
  readonly completeUpTo: LogIndex;
  /** The index of the last known entry, readable or not. */
  readonly reached: LogIndex;
  /** Technical descriptions of the unreadable parts, in English. Programs must not depend on the wording. */
  readonly missing: readonly string[];
}

/**
 * Restores notes from the newest readable snapshot and the log after it, without modifying any files.
 *
 * After a gap in the log, edits to older notes are skipped, because the ones before them may be missing. Commands that
 * need no earlier state still apply: new notes and their edits, titles, deletions, names and registers.
 *
 * @param upTo the last entry to use. Later entries may never have been committed.
 */
export async function readNotes(
  snapshotsPath: string,
  log: SalvagedLog,
  upTo: number,
  ports: StoragePorts,
): Promise<ReadableNotes> {
  const missing = log.problems.slice(0, maxProblems).map(shortened);
  const { snapshot, notes } = await newestReadable(snapshotsPath, missing, upTo, ports);
  const replay = new LogReplay(notes, snapshot);
  await replay.takeUpTo(upTo, log.entries, ports.clock);
  const { completeUpTo, lastIndex, unusable } = replay;
  const reached = asLogIndex(Math.max(Math.min(log.reachedIndex, upTo), lastIndex));
  if (completeUpTo < reached) {
    missing.push(
      `Some of the entries ${completeUpTo + 1} to ${reached} cannot be read` +
        (unusable === 0 ? '.' : `, so ${unusable} later changes cannot be applied.`),
    );
  }
  return {
    notes,
    index: asLogIndex(Math.max(lastIndex, 1)),
    metadata: replay.metadata(),
    completeUpTo,
    reached,
    missing,
  };
}

/** Rebuilds an earlier state of a running member. Returns null if its snapshots and `entries` no longer reach back to `index`. */
export async function replayUpTo(
  index: number,
  store: SnapshotStore,
  entries: readonly LogEntry[],
  clock: Clock,
): Promise<LogReplay | null> {
  const stored = store.all.find(({ id }) => id.index <= index);
  // A newer snapshot may replace this one while it is being read.
  const notes =
    stored === undefined ? new NotesState() : await restoreStoredState(clock, store, stored).catch(() => null);
  if (notes === null) return null;
  const replay = new LogReplay(notes, stored === undefined ? null : decodeSnapshotMetadata(stored.metadata));
  await replay.takeUpTo(index, entries, clock);
  return replay.completeUpTo === index ? replay : null;
}

const maxProblems = 50;
const shortened = (problem: string): string => problem.slice(0, 500);

async function newestReadable(
  path: string,
  missing: string[],
  upTo: number,
  ports: StoragePorts,
): Promise<{ readonly snapshot: SnapshotMetadata | null; readonly notes: NotesState }> {
  const none = { snapshot: null, notes: new NotesState() };
  // Opening the store would create the folder, and the real one could then be archived under another name.
  if (!(await exists(path, ports.files))) return none;
  try {
    const { store, damaged } = await openSnapshotStore(path, ports);
    for (const error of damaged) missing.push(shortened(error.message));
    for (const stored of store.all.filter(({ id }) => id.index <= upTo)) {
      try {
        return {
          snapshot: decodeSnapshotMetadata(stored.metadata),
          notes: await restoreStoredState(ports.clock, store, stored),
        };
      } catch (error) {
        if (isIoError(error)) throw error;
        missing.push(shortened(`The snapshot of entry ${stored.id.index} cannot be read: ${messageOf(error)}`));
      }
    }
  } catch (error) {
    if (isIoError(error)) throw error;
    missing.push(shortened(`The snapshots cannot be read: ${messageOf(error)}`));
  }
  return none;
}
