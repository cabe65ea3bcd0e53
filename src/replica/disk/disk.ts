import type { DiskStatus } from '../../api/contract.ts';
import { ApiError, obstacles, type Obstacle } from '../../rpc/errors.ts';
import { errorCode } from '../../storage/errors.ts';
import type { FileLayer } from '../../storage/files/file-layer.ts';
import type { SpaceState } from '../../storage/types.ts';
import { untilNextBeatMs } from '../../network/shared/beat.ts';
import type { Clock, Timer } from '../../system/clock.ts';
import { Emitter } from '../../system/emitter.ts';

/** Below this, the user is warned while there is still time to free up space. */
const lowBytes = 500 * 1024 * 1024;
/** Below this, the log will soon be unable to reserve its next segment. */
const fullBytes = 256 * 1024;
/** A full disk must have this much free space before it accepts writes again. */
const usableAgainBytes = 1024 * 1024;
/** Polling is cheap, because the operating system answers without touching the disk. */
const pollMs = 10_000;
const pollFullMs = 1_000;
/**
 * Poll less often above this much free space. Other programs change it constantly, and every change triggers a status
 * update.
 */
const ampleBytes = 10 * 1024 ** 3;
const pollAmpleMs = 60_000;
/**
 * How often to check that the data directory is still in place. This bounds how long changes are accepted after it
 * disappears, without a system call per commit.
 */
const placeCheckMs = 5_000;

type DiskFiles = Pick<FileLayer, 'freeSpace' | 'displacedFiles' | 'shortage'>;

/**
 * Tracks the free disk space of this laptop, as reported by the log, the outbox and the operating system. A shortage of
 * file descriptors counts as a full disk.
 */
export class Disk {
  /** Emitted when `status()` changes, and at every poll while the disk is full. */
  readonly changed = new Emitter<void>();
  /** Emitted once if the log or the outbox is no longer where the next startup will look for it. */
  readonly displaced = new Emitter<ApiError>();
  /** The data directory. */
  readonly path: string;
  readonly #clock: Clock;
  readonly #files: DiskFiles;
  #log: SpaceState = 'ok';
  #outbox: SpaceState = 'ok';
  #freeBytes: number | null = null;
  #isNearlyFull = false;
  #timer: Timer | null = null;
  #placeTimer: Timer | null = null;
  /** Timers run only between `start` and `stop`, because files that are opened for a repair never get either call. */
  #isRunning = false;
  #stopWatching: (() => void) | undefined;

  constructor(clock: Clock, files: DiskFiles, path: string) {
    this.#files = files;
    this.#clock = clock;
    this.path = path;
  }

  start(): void {
    this.#isRunning = true;
    this.#stopWatching = this.#files.shortage?.watch(() => this.#changedNow());
    void this.#poll();
    void this.#checkPlace();
  }

  stop(): void {
    this.#isRunning = false;
    this.#stopWatching?.();
    this.#timer?.cancel();
    this.#placeTimer?.cancel();
  }

  logSpace(space: SpaceState): void {
    this.#log = space;
    this.#changedNow();
  }

  outboxSpace(space: SpaceState): void {
    this.#outbox = space;
    this.#changedNow();
  }

  /** While this is false, new commands and edits are rejected. */
  get hasRoom(): boolean {
    return this.#log === 'ok' && this.#outbox === 'ok' && !this.#isNearlyFull && !this.#lacksDescriptors;
  }

  /** Why `hasRoom` is false. */
  get obstacle(): Obstacle {
    return this.#lacksDescriptors ? obstacles.openFiles : obstacles.ownDisk;
  }

  get #lacksDescriptors(): boolean {
    return this.#files.shortage?.isOngoing === true;
  }

  status(): DiskStatus {
    const isLow = this.#freeBytes !== null && this.#freeBytes < lowBytes;
    const state = this.hasRoom ? (isLow ? 'low' : 'ok') : 'full';
    return { freeBytes: this.#freeBytes, state, ...(this.#lacksDescriptors && { tooManyOpenFiles: true }) };
  }

  #changedNow(): void {
    if (!this.#isRunning) return;
    this.changed.emit();
    this.#wakeIn(pollFullMs);
  }

  #wakeIn(ms: number): void {
    this.#timer?.cancel();
    this.#timer = this.#clock.after(ms, () => void this.#poll()).unref();
  }

  async #poll(): Promise<void> {
    // An error here does not mean that the disk is full.
    const free = await this.#files.freeSpace(this.path).catch(() => null);
    if (!this.#isRunning) return;
    const before = JSON.stringify(this.status());
    this.#freeBytes = free?.freeBytes ?? null;
    this.#isNearlyFull = free !== null && free.freeBytes < (this.#isNearlyFull ? usableAgainBytes : fullBytes);
    if (!this.hasRoom || before !== JSON.stringify(this.status())) this.changed.emit();
    this.#wakeIn(this.#pauseMs());
  }

  async #checkPlace(): Promise<void> {
    const files = await this.#files.displacedFiles?.(this.path);
    if (files === undefined || !this.#isRunning) return;
    if (files[0] !== undefined) return this.displaced.emit(displacedError(files[0], this.path));
    this.#placeTimer = this.#clock
      .after(untilNextBeatMs(this.#clock.awakeMs(), placeCheckMs), () => void this.#checkPlace())
      .unref();
  }

  #pauseMs(): number {
    if (!this.hasRoom) return pollFullMs;
    return (this.#freeBytes ?? 0) >= ampleBytes ? pollAmpleMs : pollMs;
  }
}

const displacedError = (file: string, path: string): ApiError =>
  new ApiError(
    'storage-failed',
    `${file} was moved, replaced or deleted while Raftpad was running, so further changes would be lost. Changes from the last few seconds may be missing on this laptop. Make sure that the data directory is at ${path}, then start Raftpad again.`,
  );

/** Returns user-facing advice for an I/O error in the data directory `path`, or null for other errors. */
export function diskAdvice(error: unknown, path: string): string | null {
  const file = error instanceof Error && 'path' in error ? String(error.path) : path;
  switch (errorCode(error) ?? '') {
    case 'ENOSPC':
    case 'EDQUOT':
      return `The disk is full: ${path} has no room for the few bytes that Raftpad writes at startup. All saved notes are safe. Free some disk space, then start Raftpad again.`;
    case 'EMFILE':
    case 'ENFILE':
      return `${obstacles.openFiles.cause}. All saved notes are safe. ${obstacles.openFiles.remedy}, then start Raftpad again.`;
    case 'EROFS':
      return `The disk containing ${path} is read-only. The operating system may have found errors on it. All saved notes are safe. Check the disk, or remount it as writable, then start Raftpad again.`;
    case 'EACCES':
    case 'EPERM':
      return `Raftpad has no permission to read or write ${file}. All saved notes are safe. Make this account the owner of that file and of everything in ${path} (running Raftpad with sudo changes the owner), then start Raftpad again.`;
    case 'EBUSY':
      return `Another program has locked ${file}. All saved notes are safe. Close that program or wait until it has finished, then start Raftpad again.`;
    case 'EIO':
      return `The disk reported an I/O error (EIO) for ${file}. Check the disk and its connection, then start Raftpad again.`;
    default:
      return null;
  }
}

/** The data directory cannot be read or written. Nothing was changed. */
export class DiskAccessError extends Error {
  override readonly name = 'DiskAccessError';
}
