import { decodeEntries, encodeEntries } from '../../network/codec/entry-codec.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import { asLogIndex, type LogEntry, type SnapshotMetadata } from '../../raft/types.ts';
import type { Fork, SnapshotStore, StoredSnapshot } from '../../storage/types.ts';
import type { Clock } from '../../system/clock.ts';
import { guardDecode, required } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import { decodeCommand } from '../raft/command-codec.ts';
import { lastPurgedNote } from './purge-record.ts';
import { restoreStoredState } from './restore-state.ts';
import { decodeSnapshotMetadata, encodeSnapshotMetadata, interruptible } from '../../consensus/snapshot-format.ts';
import { LogReplay } from './log-replay.ts';
import { replayUpTo } from './salvage-notes.ts';

/**
 * A log at the point where a recovery forked it. The uncommitted tail is kept apart from the state, because only a rejoin can tell
 * how much of it the other log shares. Unshared work in a merge base would look as if the other side had deleted it.
 */
export interface MergeBase {
  /** The state at the commit index. */
  readonly notes: NotesState;
  readonly snapshot: SnapshotMetadata;
  readonly tail: readonly LogEntry[];
}

/** Returns null if the snapshots and `entries` no longer reach back to the fork. */
export async function rebuildMergeBase(
  { committed, last }: Fork,
  snapshots: SnapshotStore,
  entries: readonly LogEntry[],
  clock: Clock,
): Promise<MergeBase | null> {
  const replay = await replayUpTo(committed, snapshots, entries, clock);
  const snapshot = replay?.metadata() ?? null;
  if (replay === null || snapshot === null) return null;
  return { notes: replay.notes, snapshot, tail: entries.filter(({ index }) => index > committed && index <= last) };
}

/** Applies the tail up to `index`, which modifies `notes`. Returns null if the merge base does not span that index. */
export async function advanceMergeBase(
  { notes, snapshot, tail }: MergeBase,
  index: number,
  clock: Clock,
): Promise<NotesState | null> {
  const replay = new LogReplay(notes, snapshot);
  await replay.takeUpTo(index, tail, clock);
  return replay.completeUpTo === index ? notes : null;
}

/** Stores a merge base under the index of its last entry, without the content of the notes that `current` has permanently deleted. */
export async function writeMergeBase(
  store: SnapshotStore,
  { notes, snapshot, tail }: MergeBase,
  current: Pick<NotesState, 'purgedNotes'>,
  clock: Clock,
): Promise<void> {
  const purged = new Set(current.purgedNotes());
  const metadata = raftpad.MergeBase.encode({
    snapshot: encodeSnapshotMetadata(snapshot),
    tail: encodeEntries(tail.map((entry) => redacted(entry, purged))),
    lastPurgedNote: lastPurgedNote(current),
  });
  const position = { index: asLogIndex(snapshot.index + tail.length), term: snapshot.term };
  await store.write(position, metadata, interruptible(clock, notes.capture().redacted(purged).chunks()));
}

/** Throws DecodeError, SnapshotDamagedError or SnapshotError. */
export async function readMergeBase(store: SnapshotStore, stored: StoredSnapshot, clock: Clock): Promise<MergeBase> {
  const { snapshot, tail } = decodeMetadata(stored);
  return { notes: await restoreStoredState(clock, store, stored), snapshot, tail };
}

/** True if notes have been permanently deleted since the merge base was written. Throws DecodeError. */
export function needsRedaction(stored: StoredSnapshot, current: Pick<NotesState, 'purgedNotes'>): boolean {
  return decodeMetadata(stored).lastPurged !== lastPurgedNote(current);
}

function decodeMetadata({ metadata }: StoredSnapshot): Omit<MergeBase, 'notes'> & { readonly lastPurged: string } {
  return guardDecode('merge base', () => {
    const wire = raftpad.MergeBase.decode(metadata);
    return {
      snapshot: decodeSnapshotMetadata(required(wire.snapshot, 'snapshot')),
      tail: decodeEntries(required(wire.tail, 'tail')),
      lastPurged: wire.lastPurgedNote ?? '',
    };
  });
}

/** An entry with an empty payload keeps its place in the log and has no effect. */
function redacted(entry: LogEntry, purged: ReadonlySet<NoteId>): LogEntry {
  return entry.kind === 'command' && mayConcern(entry.payload, purged)
    ? { ...entry, payload: new Uint8Array() }
    : entry;
}

function mayConcern(payload: Uint8Array, notes: ReadonlySet<NoteId>): boolean {
  try {
    const command = decodeCommand(payload);
    return 'note' in command && notes.has(command.note);
  } catch {
    return true;
  }
}
