import { createHash } from 'node:crypto';
import { basename, join } from 'node:path';
import { snapshotToWire } from '../../../network/codec/message-codec.ts';
import { emptyConfiguration, membersOf } from '../../../raft/configuration.ts';
import { asLogIndex, asTerm, type ConfigurationEntry } from '../../../raft/types.ts';
import type { DataDirectory } from '../../../storage/data-directory.ts';
import { openOutbox } from '../../../storage/edit-outbox.ts';
import { makeDirectoryDurably } from '../../../storage/files/durable-file.ts';
import { openLogStore } from '../../../storage/log/log-store.ts';
import { openSnapshotStore } from '../../../storage/snapshot/snapshot-store.ts';
import { RecoveredTextStore } from '../../../storage/recovered-text-store.ts';
import { logger } from '../../../system/logger.ts';
import { raftpad } from '../../../wire/generated/raftpad.js';
import { readLegacyCluster, type LegacyCluster } from './legacy-cluster.ts';
import { convertEdits } from './earlier-outbox.ts';

export interface ClusterConversion {
  /** The folder with the 0.1 log, snapshots and outbox. */
  readonly from: string;
  /** An empty folder for the converted files. */
  readonly to: string;
  /** Set for a cluster that this laptop has left. */
  readonly left: { readonly appliedIndex?: number | undefined } | null;
}

/**
 * Converts a cluster into a single snapshot, a log that continues from it, and an outbox of pending edits.
 *
 * If the files are corrupt, the snapshot holds whatever was readable and no log is written. The member then handles
 * this like any other corruption.
 */
export async function convertCluster(directory: DataDirectory, { from, to, left }: ClusterConversion): Promise<void> {
  const earlier = await readLegacyCluster(from, directory.files, left?.appliedIndex ?? Infinity);
  for (const problem of earlier.problems) logger.warn(`${problem} The readable notes are converted.`);
  await writeNotes(directory, to, earlier, left === null && membersOf(earlier.configuration).length > 1);
  await writeEdits(directory, from, to, earlier);
}

/**
 * Each laptop converts its own data, so a group's converted logs differ and must never be replicated. The log therefore
 * ends with a configuration that has no voters, so that nobody can lead until a recovery replaces that entry.
 *
 * The snapshot only claims the entries that are known to be committed. After a rejoin, the laptop compares the text of
 * every note that changed after those.
 */
async function writeNotes(
  { files, logSizes }: DataDirectory,
  to: string,
  earlier: LegacyCluster,
  hasOthers: boolean,
): Promise<void> {
  const { state, configuration, hardState, last, committed, problems } = earlier;
  const { index, term } = hasOthers && committed.index > 0 ? committed : last;
  const entries = hasOthers ? [withoutVoters(earlier, index + 1)] : [];
  const snapshots = await openSnapshotStore(join(to, 'snapshots'), { files });
  if (index > 0) {
    const metadata = snapshotToWire({ index, term, configuration, configurationIndex: index, sessions: [] });
    const chunks = state
      .convert(index + entries.length, Date.now())
      .capture()
      .chunks();
    await snapshots.store.write({ index, term }, raftpad.SnapshotMetadata.encode(metadata), chunks);
  }
  if (problems.length > 0) return await makeDirectoryDurably(join(to, 'log'), files);

  await using store = (await openLogStore(join(to, 'log'), { ...logSizes, files })).store;
  await store.write({
    resetTo: index > 0 ? { index, term } : null,
    truncateFrom: null,
    entries,
    hardState: { ...hardState, term: asTerm(Math.max(hardState.term, last.term)), commitIndex: index },
    mustSync: true,
  });
}

function withoutVoters({ configuration, last }: LegacyCluster, index: number): ConfigurationEntry {
  const learners = membersOf(configuration);
  const [requestedBy] = learners;
  if (requestedBy === undefined) throw new Error('a group has members');
  return {
    kind: 'configuration',
    index: asLogIndex(index),
    term: last.term,
    configuration: { ...emptyConfiguration, learners },
    changes: learners.map((member) => ({ type: 'demote', member })),
    requestedBy,
  };
}

async function writeEdits(
  { files, recoveredTextsPath, path }: DataDirectory,
  from: string,
  to: string,
  { state }: LegacyCluster,
): Promise<void> {
  const atMs = Date.now();
  const { waiting, unplaced } = await convertEdits(join(from, 'outbox'), files, state, atMs);
  const outbox = await openOutbox(join(to, 'outbox'), { files });
  try {
    await Promise.all(waiting.map((edits) => outbox.put(edits.note, Buffer.from(JSON.stringify(edits)))));
  } finally {
    await outbox.close();
  }
  const recovered = await RecoveredTextStore.open(recoveredTextsPath, files);
  for (const [note, text] of unplaced) {
    if (text.trim() === '') continue;
    // The ID is deterministic, so retrying after a crash creates no duplicate.
    const source = from === path ? '' : basename(from);
    const id = createHash('sha256').update(`converted ${source} ${note}`).digest('hex').slice(0, 32);
    const title = state.notes.get(note)?.title ?? '';
    await recovered.put({
      id,
      note,
      title,
      text,
      isWhole: false,
      clusterName: state.roster.clusterName,
      atMs,
    });
  }
}
