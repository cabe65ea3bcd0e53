import { basename, join } from 'node:path';
import type { MemberId } from '../raft/types.ts';
import {
  archiveCluster,
  clusterPaths,
  exists,
  hasClusterFiles,
  moveToArchive,
  unusedArchivePath,
} from '../storage/archive.ts';
import { originalsName } from '../storage/legacy-files.ts';
import type { ArchivedCopyRecord } from '../storage/types.ts';
import { delay } from '../system/clock.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { requireDiskSpace, nothingChangedError } from '../replica/disk/disk-trial.ts';
import type { Removal } from '../membership/admissions.ts';
import { ApiError, messageOf, noClusterError } from '../rpc/errors.ts';
import { deadlineOf } from '../system/time-limits.ts';
import { archivedCopyOfRejoin, withArchivedCopy, type SelfRepair } from './repair/self-repair.ts';
import type { CurrentCluster, MemberParts } from './current-cluster.ts';
import { saveRecoveredTexts } from './recovered-text/save-recovered-texts.ts';
import { waitUntil } from './rejoin/wait-until.ts';

/** The streams stay open for this long, so that the last messages about the removal still arrive. */
const lingerMs = 400;
/** The share of the timeout for which pending changes may stall. The rest is kept for the removal. */
const stallShare = 0.8;
/**
 * Just enough for `member.json` and a few folders. Leaving must work on a nearly full disk, so that the archive can
 * then be deleted.
 */
const recordBytes = 64 * 1024;

export interface Departure {
  /** Whether to leave even without a majority, or with images that no other laptop has. */
  readonly force: boolean;
  readonly timeoutMs: number;
}

/** Leaves a cluster, voluntarily or after a removal, and archives its files. */
export class LeaveCoordinator {
  readonly #parts: MemberParts;
  readonly #current: CurrentCluster;
  readonly #selfRepair: SelfRepair;
  #isLeaving = false;
  /** Whether this laptop's removal was applied while it was leaving. */
  #wasRemoved = false;

  constructor(parts: MemberParts, current: CurrentCluster, selfRepair: SelfRepair) {
    this.#parts = parts;
    this.#current = current;
    this.#selfRepair = selfRepair;
    current.entered.listen((cluster) => {
      cluster.parts.admissions.removed.listen((removal) => this.#removed(cluster, removal));
    });
  }

  /** Returns the folder with the archived files. Throws ApiError. */
  leave(departure: Departure): Promise<string> {
    return this.#current.transitions.run(() => this.leaveNow(departure));
  }

  /** Like `leave`, for a caller within `CurrentCluster.transitions`. */
  async leaveNow({ force, timeoutMs }: Departure): Promise<string> {
    const { cluster } = this.#current;
    if (cluster === null) return await this.#leaveDuringRepair();
    const stalledMs = force ? 0 : await commitPendingChanges(cluster, timeoutMs * stallShare);
    if (!force) await cluster.parts.attachments.handOver(timeoutMs);
    await requireDiskSpace(this.#parts.directory, bytesToLeave(cluster));
    this.#isLeaving = true;
    this.#wasRemoved = false;
    try {
      const leaving = this.#membersToRemove(cluster);
      if (leaving.length > 0) {
        await cluster.remove(leaving, Math.max(1, timeoutMs - stalledMs)).catch((error: unknown) => {
          // The removal may have committed even if the response was lost. An observer can always leave, because no
          // majority depends on it.
          if (!force && !this.#wasRemoved && !cluster.isObserver()) throw error;
        });
        await delay(this.#parts.clock, lingerMs);
      }
      return await this.#exit(cluster).catch(async (error: unknown) => {
        throw await this.#afterFailedExit(error, leaving.length > 0);
      });
    } finally {
      this.#isLeaving = false;
    }
  }

  /** Reopens the cluster if it is still in `member.json`. Returns the error to show the user. */
  async #afterFailedExit(error: unknown, hasToldOthers: boolean): Promise<ApiError> {
    const { record, events } = this.#parts;
    if (record.file.cluster === null) return unfinishedError(error);
    // If the removal is already in the log, it is then handled like any other.
    this.#isLeaving = false;
    await this.#current.enter().catch((failure: unknown) => events.halt(failure));
    return hasToldOthers ? unfinishedError(error) : nothingChangedError(error);
  }

  #membersToRemove(cluster: Cluster): readonly MemberId[] {
    const { self, consensus } = cluster.parts;
    // Nothing could ever be committed again, so remove the observers, which makes them archive their notes.
    if (cluster.isOnlyFullMember()) return cluster.members().filter((member) => member !== self);
    return cluster.isObserver() && consensus.status().leader === null ? [] : [self];
  }

  #removed(cluster: Cluster, removal: Removal): void {
    if (this.#current.cluster !== cluster) return;
    if (this.#isLeaving) {
      this.#wasRemoved = true;
      return;
    }
    this.#current.transitions
      .run(async () => {
        if (this.#current.cluster !== cluster) return;
        await delay(this.#parts.clock, lingerMs);
        await this.#current.exit(cluster);
        await this.archiveAfterRemoval(cluster.name, removal, cluster.status().appliedIndex);
      })
      .catch((error: unknown) => this.#parts.events.halt(error));
  }

  /** Leaves without telling the others, who will still count this laptop as a member. */
  async #leaveDuringRepair(): Promise<string> {
    const { cluster } = this.#parts.record.file;
    if (cluster === null) throw noClusterError();
    await requireDiskSpace(this.#parts.directory, recordBytes);
    this.#selfRepair.cancel();
    return await this.archive(cluster.name, null);
  }

  async #exit(cluster: Cluster): Promise<string> {
    await this.#current.exit(cluster);
    return await this.archive(cluster.name, null, cluster.status().appliedIndex);
  }

  /** Like `archive`, but waits for the disk, because a removal cannot be refused. */
  archiveAfterRemoval(clusterName: string, removal: Removal, appliedIndex?: number): Promise<void> {
    const { diskWait, record } = this.#parts;
    return diskWait.retry(async () => {
      if (record.file.cluster === null) await this.finish();
      else await this.archive(clusterName, removal, appliedIndex);
    });
  }

  /**
   * Archives the cluster and returns the folder.
   *
   * @param removal who removed this laptop (empty if unknown) and when, or null if it left voluntarily
   * @param appliedIndex the last entry that the notes contain, if known
   */
  async archive(clusterName: string, removal: Removal | null, appliedIndex?: number): Promise<string> {
    const keptIn = await this.#record(clusterName, removal, appliedIndex);
    this.#current.readOnly = null;
    try {
      await this.finish();
    } finally {
      this.#parts.network.announce();
      this.#current.left.emit();
    }
    return keptIn;
  }

  /** Makes way for the next cluster's files, by archiving anything left over from an interrupted exit or entry. */
  async clearAway(): Promise<void> {
    const { directory, clock } = this.#parts;
    await this.finish();
    if (await hasClusterFiles(directory)) await archiveCluster(directory, 'unfinished', clock.dateMs());
  }

  /** Removes the cluster from `member.json` before moving any files. After a crash, they are moved at the next startup. */
  async #record(clusterName: string, removal: Removal | null, appliedIndex?: number): Promise<string> {
    const { directory, record } = this.#parts;
    const { cluster, repair } = record.file;
    if (cluster === null) throw new Error('no cluster to leave');
    const nowMs = this.#parts.clock.dateMs();
    // An interrupted rejoin may have moved some of the files already. The others must go to the same folder.
    const hasMovedFiles = repair?.over?.decided === true && !repair.letIn && repair.damage === null;
    const keptIn = hasMovedFiles
      ? join(directory.leftPath, basename(repair.keptIn))
      : await unusedArchivePath(directory, cluster.id, nowMs);
    const setAside = repair === undefined || repair.damage === null ? undefined : basename(repair.keptIn);
    // A crash can separate the deletion of the damaged files from the end of their repair.
    const isDeleted =
      setAside !== undefined &&
      repair?.letIn === true &&
      !(await exists(join(directory.damagedPath, setAside), directory.files));
    const damaged = isDeleted ? undefined : setAside;
    const copy: ArchivedCopyRecord = {
      folder: basename(keptIn),
      damaged,
      clusterName,
      by: removal?.by ?? null,
      atMs: removal?.atMs ?? nowMs,
      // The index refers to the new log, not the corrupt one.
      appliedIndex: damaged === undefined ? appliedIndex : undefined,
    };
    await record.save((file) => ({
      cluster: null,
      members: undefined,
      epoch: undefined,
      recovery: undefined,
      repair: undefined,
      diverged: undefined,
      removed: removal === null ? null : { clusterName, by: removal.by, atMs: removal.atMs },
      kept: withArchivedCopy(archivedCopyOfRejoin(file).kept ?? file.kept, copy),
      leaving: true,
    }));
    return keptIn;
  }

  /** Moves the cluster's files to the archive, and saves pending edits as recovered text. Safe to repeat after a crash. */
  async finish(): Promise<void> {
    const { directory, record } = this.#parts;
    const { leaving, kept } = record.file;
    const copy = leaving === true ? kept?.at(-1) : undefined;
    if (copy === undefined) return;
    const keptIn = join(directory.leftPath, copy.folder);
    await moveToArchive(directory, [join(directory.path, originalsName), ...clusterPaths(directory)], keptIn);
    await saveRecoveredTexts(this.#parts, keptIn, copy.clusterName, copy.appliedIndex);
    await record.save({ leaving: undefined });
  }
}

/**
 * Waits for this laptop's changes until they stall for `stallMs`, and returns the time since they last made progress. A change
 * can span several commands, and the removal could otherwise be committed between them. Any text that is still pending
 * afterwards is saved as recovered text.
 */
async function commitPendingChanges({ parts }: Cluster, stallMs: number): Promise<number> {
  const { clock, commitProgress, consensus, documents } = parts;
  if (documents.waitingCount() === 0 || consensus.status().leader === null) return 0;
  const limit = commitProgress.stallLimit(stallMs);
  const startMs = clock.awakeMs();
  await waitUntil(parts, () => documents.waitingCount() === 0 || clock.awakeMs() >= deadlineOf(limit, startMs));
  return Math.round(clock.awakeMs() - Math.max(startMs, commitProgress.lastMs));
}

/**
 * Estimates the disk space needed to leave. Each note with pending changes is saved as recovered text, at up to three
 * bytes per character.
 */
function bytesToLeave({ parts: { documents } }: Cluster): number {
  const lengths = documents.waitingNotes().map((note) => documents.local(note)?.text.length ?? 0);
  return lengths.reduce((bytes, length) => bytes + 3 * length, recordBytes);
}

const unfinishedError = (error: unknown): ApiError =>
  new ApiError(
    'storage-failed',
    `This laptop is leaving its cluster, but its disk has failed: ${messageOf(error)}. No notes were lost, and archiving will finish at the next startup.`,
  );
