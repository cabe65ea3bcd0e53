import { join } from 'node:path';
import type { AutomaticBackupStatus, BackupFailure } from '../../api/contract.ts';
import { errorCode, isDiskFull } from '../../storage/errors.ts';
import type { AutomaticBackupRecord } from '../../storage/types.ts';
import type { Timer } from '../../system/clock.ts';
import { logger } from '../../system/logger.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { messageOf } from '../../replica/errors.ts';
import type { MemberParts } from '../../lifecycle/current-cluster.ts';
import type { Lifecycle } from '../../lifecycle/lifecycle.ts';
import type { Backups } from '../backups.ts';
import { BackupSeries, dayMs } from './backup-series.ts';
import { contentDigest } from './content-digest.ts';

export interface BackupFolderOptions extends Pick<
  MemberParts,
  'clock' | 'directory' | 'diskWait' | 'events' | 'record'
> {
  readonly lifecycle: Pick<Lifecycle, 'cluster' | 'readyCluster'>;
  readonly backups: Pick<Backups, 'source' | 'write'>;
}

/** Polling follows the date through sleep and clock changes. It touches no disk unless a backup may be due. */
const pollMs = 5_000;
const minRetryMs = 60_000;
const maxRetryMs = 3_600_000;
/** A large backup fails late on a full disk, so the pause is this many times as long as the attempt. */
const retryFactor = 100;
const overdueMs = 7 * dayMs;

/**
 * Backs the notes up into one folder, at most once a day and only if they have changed, and then deletes the backups
 * that have expired. The folder is never created, because a missing one is usually on an unplugged drive.
 */
export class BackupFolder {
  readonly #options: BackupFolderOptions;
  readonly #stopListening: readonly (() => void)[];
  #record: AutomaticBackupRecord;
  /** When the notes were last compared with the latest backup, or null if they may have changed since. */
  #comparedAtMs: number | null = null;
  #timer: Timer;
  #isStopped = false;

  constructor(options: BackupFolderOptions, record: AutomaticBackupRecord, delayMs: number) {
    this.#options = options;
    this.#record = record;
    const { noteListChanged, binChanged, logChanged, imagesChanged, filesChanged } = options.events;
    this.#stopListening = [noteListChanged, binChanged, logChanged, imagesChanged, filesChanged].map((event) =>
      event.listen(() => (this.#comparedAtMs = null)),
    );
    this.#timer = this.#pollAfter(delayMs);
  }

  get record(): AutomaticBackupRecord {
    return this.#record;
  }

  status(): AutomaticBackupStatus {
    const { folder, failure } = this.#record;
    return {
      folder,
      savedAtMs: this.#latest?.atMs ?? null,
      failure: failure === undefined ? null : { ...failure, isOverdue: this.#nowMs - failure.sinceMs >= overdueMs },
    };
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer.cancel();
    for (const stop of this.#stopListening) stop();
  }

  get #nowMs(): number {
    return this.#options.clock.dateMs();
  }

  /** The latest backup, unless it is of a group that this laptop has left. */
  get #latest(): AutomaticBackupRecord['latest'] {
    const { latest } = this.#record;
    return latest?.cluster === this.#options.record.file.cluster?.id ? latest : undefined;
  }

  #pollAfter(delayMs: number): Timer {
    return this.#options.clock.after(delayMs, () => void this.#poll()).unref();
  }

  async #poll(): Promise<void> {
    const { clock, lifecycle } = this.#options;
    const { cluster } = lifecycle;
    const startedMs = clock.awakeMs();
    let pauseMs = pollMs;
    try {
      if (cluster !== null && this.#mayBeDue() && this.#mayWrite(cluster)) await this.#backUpIfChanged(cluster);
    } catch (error) {
      this.#comparedAtMs = null;
      if (cluster !== null && this.#mayWrite(cluster)) await this.#failed(error);
      pauseMs = Math.min(maxRetryMs, Math.max(minRetryMs, retryFactor * (clock.awakeMs() - startedMs)));
    }
    if (!this.#isStopped) this.#timer = this.#pollAfter(pauseMs);
  }

  #mayBeDue(): boolean {
    const isRecent = (atMs: number | null): boolean => atMs !== null && Math.abs(this.#nowMs - atMs) < dayMs;
    // The backup of a new, empty group must not hold back that of its first notes.
    const savedAtMs = this.#latest?.isEmpty === false ? this.#latest.atMs : null;
    return !isRecent(savedAtMs) && !isRecent(this.#comparedAtMs);
  }

  /** False while the notes may be incomplete or wrong, so that they never displace a good backup. */
  #mayWrite(cluster: Cluster): boolean {
    if (this.#isStopped || this.#options.lifecycle.readyCluster !== cluster) return false;
    const { events, divergence, consensus, identity } = cluster.parts;
    const hasJoined = consensus.status().appliedIndex >= (identity.introduction?.configurationIndex ?? 1);
    return !events.isOver && hasJoined && divergence.agreement().state === 'agreed';
  }

  async #backUpIfChanged(cluster: Cluster): Promise<void> {
    const { clock, backups } = this.#options;
    const { folder, failure } = this.#record;
    // Retries must be cheap, because a drive may stay unplugged for weeks.
    if (failure !== undefined) await this.#list();
    const atMs = this.#nowMs;
    this.#comparedAtMs = atMs;
    const series = new BackupSeries(cluster.parts.self, cluster);
    const source = await backups.source();
    const latest = { cluster: cluster.id, atMs, isEmpty: source.notes.noteCount === 0 };
    const digest = await contentDigest(source, cluster.parts.attachmentStore, clock);
    if (digest === this.#latest?.digest && !(await this.#isLatestGone(series))) {
      if (failure !== undefined) await this.#update({ failure: undefined });
      return;
    }
    const { names, isMountPoint } = await this.#list();
    if (!this.#mayWrite(cluster)) {
      this.#comparedAtMs = null;
      return;
    }
    await backups.write(source, join(folder, this.#nextName(series, names, atMs)), true);
    if (failure !== undefined) logger.info('automatic backups work again');
    await this.#update({ isMountPoint, latest: { ...latest, digest }, failure: undefined });
    await this.#rotate(cluster, series, atMs).catch((error: unknown) => {
      logger.warn(`old backups are kept until after the next one: ${describe(error)}`);
    });
  }

  /** False if the folder is unavailable: a drive in a drawer is up to date for as long as nothing changes. */
  async #isLatestGone(series: BackupSeries): Promise<boolean> {
    const listing = await this.#list().catch(() => null);
    return listing !== null && series.lastNumberAt(listing.names, this.#latest?.atMs ?? 0) === 0;
  }

  /** Today's last file is replaced only if it has no notes, or is from an attempt that did not finish. */
  #nextName(series: BackupSeries, names: readonly string[], atMs: number): string {
    const latest = this.#latest;
    const keepsLast = latest === undefined || (!latest.isEmpty && series.nameAt(latest.atMs) === series.nameAt(atMs));
    const last = series.lastNumberAt(names, atMs);
    return series.nameAt(atMs, keepsLast ? last + 1 : Math.max(1, last));
  }

  /** Call this only once the backup made at `savedAtMs` is durable and has been read back. */
  async #rotate(cluster: Cluster, series: BackupSeries, savedAtMs: number): Promise<void> {
    const { files } = this.#options.directory;
    const { folder } = this.#record;
    for (const name of series.expired((await this.#list()).names, savedAtMs)) {
      if (this.#mayWrite(cluster)) await files.remove(join(folder, name));
    }
  }

  /** Throws if the folder is unavailable. An unplugged drive may leave its mount point behind, as an empty folder. */
  async #list(): Promise<{ readonly names: readonly string[]; readonly isMountPoint: boolean }> {
    const { files } = this.#options.directory;
    const { folder } = this.#record;
    const isMountPoint = (await files.isMountPoint?.(folder)) ?? false;
    if (this.#record.isMountPoint === true && !isMountPoint)
      throw Object.assign(new Error('The drive is not mounted.'), { code: 'ENOENT' });
    return { names: await files.list(folder), isMountPoint };
  }

  async #failed(error: unknown): Promise<void> {
    const before = this.#record.failure;
    const failure = { reason: reasonOf(error), sinceMs: Math.min(before?.sinceMs ?? Infinity, this.#nowMs) };
    if (before?.reason !== failure.reason) logger.warn(`the automatic backup will be retried: ${describe(error)}`);
    if (before?.reason !== failure.reason || before.sinceMs !== failure.sinceMs) await this.#update({ failure });
    // The failure may have become overdue.
    this.#options.events.updateStatus();
  }

  async #update(changes: Partial<AutomaticBackupRecord>): Promise<void> {
    const { diskWait, record, events } = this.#options;
    if (this.#isStopped) return;
    this.#record = { ...this.#record, ...changes };
    events.updateStatus();
    await diskWait.saveEventually('the backup folder', () => record.save({ automaticBackups: this.#record }));
  }
}

function reasonOf(error: unknown): BackupFailure['reason'] {
  const cause = systemError(error);
  return isDiskFull(cause) ? 'full' : errorCode(cause) === 'ENOENT' ? 'missing' : 'unwritable';
}

/** Prefers the error code, because messages name the file, and so the group. */
function describe(error: unknown): string {
  return errorCode(systemError(error)) ?? messageOf(error);
}

function systemError(error: unknown): unknown {
  return error instanceof Error && error.cause !== undefined ? systemError(error.cause) : error;
}
