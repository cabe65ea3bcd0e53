import { AppliedFile } from '../../storage/applied-file.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import { OutboxDamagedError } from '../../storage/errors.ts';
import { openLogStore } from '../../storage/log/log-store.ts';
import { openOutbox, salvageOutbox } from '../../storage/edit-outbox.ts';
import { closeOnFailure } from '../../storage/files/close-on-failure.ts';
import { moveToArchive, unusedDamagedPath } from '../../storage/archive.ts';
import { openSnapshotStore } from '../../storage/snapshot/snapshot-store.ts';
import type { LogContents, LogStore, EditOutbox, SnapshotStore, SpaceState } from '../../storage/types.ts';
import type { MemberId } from '../../raft/types.ts';
import { logger } from '../../system/logger.ts';
import { withAppliedMarks } from './applied-mark.ts';
import { Disk } from './disk.ts';
import { diagnoseDamage, type DamageDiagnosis } from './diagnose-damage.ts';
import type { MemberRecord } from './member-record.ts';
import { PurgeRecord } from './purge-record.ts';
import { restoreNewest, type RestoredState } from './restore-state.ts';

/** The opened files of a cluster. */
export interface OpenedCluster {
  readonly store: LogStore;
  readonly log: LogContents;
  readonly snapshots: SnapshotStore;
  /** The state of the newest readable snapshot. */
  readonly state: RestoredState;
  readonly outbox: EditOutbox;
  readonly appliedFile: AppliedFile;
  readonly purgeRecord: PurgeRecord;
  readonly disk: Disk;
  /** The edits salvaged from a corrupt outbox, by note. They are shown to the user, but never sent. */
  readonly unsent: ReadonlyMap<string, Uint8Array>;
  /** Damaged but non-essential files, and where they were moved to. */
  readonly setAside: readonly SetAsideFiles[];
}

export interface SetAsideFiles {
  readonly what: 'outbox' | 'snapshot';
  readonly keptIn: string;
}

/**
 * Opens the cluster specified in `member.json`, or returns a diagnosis if its files are corrupt.
 *
 * @throws NewerFormatError, or system errors for unreadable files
 */
export async function openOrDiagnose(
  self: MemberId,
  { directory, record }: { readonly directory: DataDirectory; readonly record: MemberRecord },
): Promise<{ readonly type: 'sound'; readonly state: OpenedCluster } | DamageDiagnosis> {
  try {
    return { type: 'sound', state: await openCluster(directory, record) };
  } catch (error) {
    const diagnosis = await diagnoseDamage(error, directory, { self, file: record.file });
    if (diagnosis === null) throw error;
    return diagnosis;
  }
}

/**
 * Opens a cluster's files, setting aside a corrupt outbox and any corrupt snapshots that the log does not need.
 *
 * @throws LogDamagedError, SnapshotMissingError, NewerFormatError
 */
export async function openCluster(
  directory: Pick<
    DataDirectory,
    | 'path'
    | 'logPath'
    | 'snapshotsPath'
    | 'outboxPath'
    | 'leftPath'
    | 'damagedPath'
    | 'files'
    | 'logSizes'
    | 'clock'
    | 'compression'
  >,
  record?: Pick<MemberRecord, 'file' | 'sealed'>,
): Promise<OpenedCluster> {
  const { files, logSizes, clock, compression } = directory;
  const disk = new Disk(clock, files, directory.path);
  const snapshots = await openSnapshotStore(directory.snapshotsPath, { files, compression });
  const { store, restored } = await openLogStore(directory.logPath, {
    ...logSizes,
    files,
    clock,
    mustExist: true,
    onSpace: (space) => disk.logSpace(space),
    onSealed: record && ((counter) => record.sealed(counter)),
  });
  return await closeOnFailure(store, async () => {
    const state = await restoreNewest(clock, snapshots, restored.base);
    const purgeRecord = await PurgeRecord.open(directory, state.notes);
    const { outbox, keptIn, unsent } = await openOutboxAnyway(directory, disk, record?.file.restored);
    return await closeOnFailure(outbox, async () => {
      const setAside: SetAsideFiles[] = keptIn === null ? [] : [{ what: 'outbox', keptIn }];
      if (snapshots.damaged.length > 0) {
        const damaged = snapshots.damaged.map(({ file }) => file);
        setAside.push({ what: 'snapshot', keptIn: await moveAside(directory, damaged) });
      }
      const appliedFile = new AppliedFile(directory.outboxPath, files);
      const log = withAppliedMarks(restored, outbox.entries(), await appliedFile.read());
      return {
        store,
        log,
        snapshots: snapshots.store,
        state,
        outbox,
        appliedFile,
        purgeRecord,
        disk,
        unsent,
        setAside,
      };
    });
  });
}

/**
 * Sets the outbox aside if it is damaged or was restored from an older copy. Its edits may be outdated, or may have been
 * sent already, so the member must not send them. A majority never acknowledged them, so the member can start without them.
 */
async function openOutboxAnyway(
  directory: Pick<DataDirectory, 'outboxPath' | 'leftPath' | 'damagedPath' | 'files' | 'clock'>,
  disk: Disk,
  isRestored = false,
): Promise<Pick<OpenedCluster, 'outbox' | 'unsent'> & { readonly keptIn: string | null }> {
  const { outboxPath, files, clock } = directory;
  const options = { files, clock, onSpace: (space: SpaceState) => disk.outboxSpace(space) };
  try {
    if (!isRestored) return { outbox: await openOutbox(outboxPath, options), keptIn: null, unsent: new Map() };
  } catch (error) {
    if (!(error instanceof OutboxDamagedError)) throw error;
    logger.error(error.message);
  }
  const unsent = await salvageOutbox(outboxPath, files);
  const keptIn = await moveAside(directory, [outboxPath]);
  return { outbox: await openOutbox(outboxPath, options), keptIn, unsent };
}

async function moveAside(
  directory: Pick<DataDirectory, 'leftPath' | 'damagedPath' | 'files' | 'clock'>,
  paths: readonly string[],
): Promise<string> {
  const keptIn = await unusedDamagedPath(directory, directory.clock.dateMs());
  await moveToArchive(directory, paths, keptIn);
  return keptIn;
}
