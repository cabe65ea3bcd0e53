import { join } from 'node:path';
import { snapshotFromWire } from '../../../network/codec/message-codec.ts';
import { SnapshotError } from '../../../notes/encoding/snapshot-error.ts';
import type { NoteId } from '../../../notes/types.ts';
import { emptyConfiguration } from '../../../raft/configuration.ts';
import { emptyRestored } from '../../../raft/raft.ts';
import { SessionTable } from '../../../raft/sessions.ts';
import { asLogIndex, asTerm } from '../../../raft/types.ts';
import type { Configuration, HardState, LogEntry, LogPosition, SnapshotMetadata } from '../../../raft/types.ts';
import { errorCode, LogDamagedError, SnapshotDamagedError } from '../../../storage/errors.ts';
import type { FileLayer } from '../../../storage/files/file-layer.ts';
import { readLegacyHeader } from '../../../storage/log/legacy-segments.ts';
import { readLog } from '../../../storage/log/log-reader.ts';
import { salvageLog } from '../../../storage/log/log-salvage.ts';
import { openSnapshotStore } from '../../../storage/snapshot/snapshot-store.ts';
import { raftpad } from '../../../wire/generated/raftpad.js';
import { decodeLegacyCommand } from './legacy-commands.ts';
import { readLegacyState } from './legacy-snapshot.ts';
import { LegacyState } from './legacy-state.ts';

/** Everything that one laptop stored for a 0.1 cluster. */
export interface LegacyCluster {
  /** The state after the last entry. The stored commit index may be behind, so this includes uncommitted entries. */
  readonly state: LegacyState;
  readonly configuration: Configuration;
  readonly hardState: HardState;
  readonly last: LogPosition;
  /** The last entry that is known to be committed. */
  readonly committed: LogPosition;
  /** Any corruption found. Empty if the files are intact. */
  readonly problems: readonly string[];
}

/**
 * Reads the log and snapshots in `folder`, salvaging what it can from corrupt files.
 *
 * @param upTo the last entry to use
 */
export async function readLegacyCluster(folder: string, files: FileLayer, upTo: number): Promise<LegacyCluster> {
  const { entries, hardState, baseIndex, problems } = await readEntries(join(folder, 'log'), files);
  const { state, snapshot } = await readNewestSnapshot(join(folder, 'snapshots'), files);
  const sessions = new SessionTable(snapshot?.sessions);
  let configuration = snapshot?.configuration ?? emptyConfiguration;
  let last: LogPosition = snapshot ?? { index: asLogIndex(0), term: asTerm(0) };
  let committed = last;
  /** After a gap in the log, edits only apply to notes created since. Null while there is no gap. */
  let completeNotes: Set<NoteId> | null = null;
  if (baseIndex > last.index) problems.push(`No readable snapshot contains the entries up to ${baseIndex}.`);

  for (const entry of continuing(entries, last)) {
    if (entry.index > upTo) break;
    if (entry.index > last.index + 1) completeNotes = new Set();
    last = { index: entry.index, term: entry.term };
    // The first entry of a cluster is always committed.
    if (entry.index <= Math.max(hardState.commitIndex, 1)) committed = last;
    if (entry.kind === 'configuration') configuration = entry.configuration;
    if (entry.kind !== 'command') continue;
    const disposition = sessions.admit(entry.member, entry.sequence);
    if (disposition === 'duplicate' || (disposition === 'out-of-order' && completeNotes === null)) continue;
    const command = decodeLegacyCommand(entry.payload) ?? {};
    if (command.createNote?.note !== undefined) completeNotes?.add(command.createNote.note);
    if (command.editNote === undefined || completeNotes?.has(command.editNote.note) !== false) {
      state.apply(command, { index: entry.index, member: entry.member });
    }
  }
  return { state, configuration, hardState, last, committed, problems };
}

/**
 * Returns the entries after the snapshot. A crash just after receiving a snapshot can leave a log that conflicts with
 * it.
 */
function continuing(entries: readonly LogEntry[], snapshot: LogPosition): readonly LogEntry[] {
  const isOutdated = entries.some(({ index, term }) => index === snapshot.index && term !== snapshot.term);
  return isOutdated ? [] : entries.filter(({ index }) => index > snapshot.index);
}

async function readEntries(
  directory: string,
  files: FileLayer,
): Promise<{ entries: readonly LogEntry[]; hardState: HardState; baseIndex: number; problems: string[] }> {
  try {
    const { entries, sequence } = await readLog(directory, files, readLegacyHeader);
    return { entries: [...entries], hardState: sequence.hardState, baseIndex: sequence.base.index, problems: [] };
  } catch (error) {
    if (!(error instanceof LogDamagedError) && errorCode(error) !== 'ENOENT') throw error;
    const { entries, hardState } = await salvageLog(directory, files, readLegacyHeader);
    const problem = error instanceof LogDamagedError ? `${error.file}: ${error.reason}.` : 'The seal is missing.';
    return { entries, hardState: hardState ?? emptyRestored.hardState, baseIndex: 0, problems: [problem] };
  }
}

async function readNewestSnapshot(
  directory: string,
  files: FileLayer,
): Promise<{ readonly state: LegacyState; readonly snapshot: SnapshotMetadata | null }> {
  const { store } = await openSnapshotStore(directory, { files });
  for (const { id, metadata } of store.all) {
    try {
      const snapshot = snapshotFromWire(raftpad.SnapshotMetadata.decode(metadata));
      return { state: await readLegacyState(store.read(id)), snapshot };
    } catch (error) {
      // An older snapshot is enough if the log has all later entries.
      if (!(error instanceof SnapshotError || error instanceof SnapshotDamagedError)) throw error;
    }
  }
  return { state: new LegacyState(), snapshot: null };
}
