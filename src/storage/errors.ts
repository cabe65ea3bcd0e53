import type { HardState } from '../raft/types.ts';
import type { LockHolder, LogPosition } from './types.ts';

/** Another member is running in this data directory. Nothing was changed. */
export class DataDirectoryInUseError extends Error {
  override readonly name = 'DataDirectoryInUseError';
  readonly path: string;
  readonly holder: LockHolder;

  constructor(path: string, holder: LockHolder, advice: string) {
    const since = new Date(holder.startedAtMs).toISOString();
    super(
      `The data directory ${path} is in use by process ${holder.pid} on ${holder.host} since ${since}. ` +
        `Nothing was changed. ${advice}`,
    );
    this.path = path;
    this.holder = holder;
  }
}

/** The data directory or its key belongs to another account and is open to others, or the path is not a directory. Nothing was changed. */
export class DataDirectoryUnsafeError extends Error {
  override readonly name = 'DataDirectoryUnsafeError';
}

/** `identity.key` exists, but is unusable. Nothing was changed. */
export class IdentityDamagedError extends Error {
  override readonly name = 'IdentityDamagedError';
  readonly path: string;

  constructor(path: string, reason: string, cause?: unknown) {
    super(
      `The identity of this laptop in ${path} is unusable: ${reason}. Nothing was changed. Put the file back from a ` +
        'backup. Without a backup, move the whole data directory away. This laptop then starts as a new member, and the ' +
        'others should remove the old one from the cluster.',
      { cause },
    );
    this.path = path;
  }
}

/** A file was written by a newer Raftpad. Nothing was changed. */
export class NewerFormatError extends Error {
  override readonly name = 'NewerFormatError';
  readonly path: string;
  readonly found: number;
  readonly supported: number;

  constructor(path: string, found: number, supported: number) {
    super(
      `${path} was written by a newer Raftpad (format ${found}; this version supports up to ${supported}). ` +
        'Nothing was changed. Update Raftpad on this laptop.',
    );
    this.path = path;
    this.found = found;
    this.supported = supported;
  }
}

/** `member.json` exists, but is damaged. Nothing was changed. */
export class MemberFileDamagedError extends Error {
  override readonly name = 'MemberFileDamagedError';
  readonly path: string;

  constructor(path: string, reason: string, cause?: unknown) {
    // Never suggest restoring an older file. The laptop would reuse sequence numbers, and its commands would be dropped
    // as duplicates.
    super(
      `The record of this laptop, ${path}, is damaged: ${reason}. Nothing was changed. Move the whole data directory ` +
        'away. This laptop then starts as a new member and can join again, and the others should remove the old one. ' +
        'Texts that exist only on this laptop stay in that directory.',
      { cause },
    );
    this.path = path;
  }
}

/** The readable part of a damaged log. */
export interface ReadableLogPart {
  /** The end of the readable prefix, or null if no entries are readable. */
  readonly lastEntry: LogPosition | null;
  /** The last readable hard state before the damage. A later vote may be lost. */
  readonly hardState: HardState | null;
}

/**
 * The log is damaged in a way that no crash can cause. Nothing was changed. This member must not vote or acknowledge
 * entries until the others have repaired its log. `salvageLog` reads the rest, for example for an export.
 */
export class LogDamagedError extends Error {
  override readonly name = 'LogDamagedError';
  readonly file: string;
  readonly offset: number;
  readonly reason: string;
  readonly readable: ReadableLogPart;

  constructor(file: string, offset: number, reason: string, readable: ReadableLogPart = nothing, cause?: unknown) {
    super(
      `The log is damaged in ${file} at byte ${offset}: ${reason}. Nothing was changed. This member must not continue ` +
        'with part of its log. Put the data directory back from a backup, or move it away and join the cluster again.',
      { cause },
    );
    this.file = file;
    this.offset = offset;
    this.reason = reason;
    this.readable = readable;
  }
}
const nothing: ReadableLogPart = { lastEntry: null, hardState: null };

/** A snapshot file is damaged or incomplete. Nothing was changed. */
export class SnapshotDamagedError extends Error {
  override readonly name = 'SnapshotDamagedError';
  readonly file: string;
  readonly offset: number;
  readonly reason: string;

  constructor(file: string, offset: number, reason: string, cause?: unknown) {
    super(`The snapshot ${file} is damaged at byte ${offset}: ${reason}. Nothing was changed.`, { cause });
    this.file = file;
    this.offset = offset;
    this.reason = reason;
  }
}

/**
 * - `damaged`: includes incomplete backups.
 * - `newer`: written by a newer Raftpad.
 * - `locked`: its key is unknown.
 * - `not-downloaded`: it, or a file that it needs, is only online or empty, or its base is not beside it.
 */
export type BackupProblem = 'not-a-backup' | 'damaged' | 'newer' | 'locked' | 'not-downloaded';

/** A file is not a usable backup. Nothing was changed. */
export class BackupError extends Error {
  override readonly name = 'BackupError';
  readonly problem: BackupProblem;

  constructor(problem: BackupProblem, message: string, cause?: unknown) {
    super(message, { cause });
    this.problem = problem;
  }
}

/** The disk is full. The file is unchanged, so the caller can retry when there is space. */
export class DiskFullError extends Error {
  override readonly name = 'DiskFullError';
  readonly code = 'ENOSPC';
  readonly path: string;

  constructor(path: string, cause: unknown) {
    super(`The disk is full: ${path} was not written. Everything saved before is kept. Free some disk space.`, {
      cause,
    });
    this.path = path;
  }
}

/** Returns true if a file error means that the disk or the user's quota is full. */
export function isDiskFull(error: unknown): boolean {
  const code = errorCode(error);
  return code === 'ENOSPC' || code === 'EDQUOT';
}

/** Returns true if this process or the whole system has too many open files and sockets. */
export function isOutOfDescriptors(error: unknown): boolean {
  const code = errorCode(error);
  return code === 'EMFILE' || code === 'ENFILE';
}

/** The edit outbox is damaged in a way that no crash can cause. Nothing was changed. */
export class OutboxDamagedError extends Error {
  override readonly name = 'OutboxDamagedError';
  readonly file: string;
  readonly offset: number;

  constructor(file: string, offset: number, reason: string) {
    super(
      `The edits waiting on this laptop are damaged in ${file} at byte ${offset}: ${reason}. Nothing was changed. Put ` +
        'the file back from a backup, or move it away. Edits in it that no other member has are then lost.',
    );
    this.file = file;
    this.offset = offset;
  }
}

/**
 * A write or sync failed, or the store is closed. Acknowledged data is safe. The store rejects further writes, because
 * the content of the disk is unknown after a failed sync. Open the store again to continue.
 */
export class StorageFailedError extends Error {
  override readonly name = 'StorageFailedError';
  /** The system error code (`ENOSPC`, `EIO`, …), if any. */
  readonly code: string | null;

  constructor(path: string, cause: unknown) {
    const code = errorCode(cause);
    const error = decisiveError(cause);
    const advice = isDiskFull(cause) ? 'The disk is full: free some space' : 'Check the disk';
    super(
      `Could not write to ${path}: ${error instanceof Error ? error.message : String(error)}. ` +
        `Everything saved before is kept, but nothing more can be saved. ${advice}, then start Raftpad again.`,
      { cause },
    );
    this.code = code;
  }
}

/**
 * `using` throws a `SuppressedError` if both a block and its cleanup fail. Returns the error to report in that case: the
 * cleanup's, as after `finally`, unless the block found the disk full.
 */
export function decisiveError(error: unknown): unknown {
  if (!(error instanceof SuppressedError)) return error;
  return decisiveError(isDiskFull(error.suppressed) ? error.suppressed : error.error);
}

/** Returns an error's system code, such as `ENOENT`, or null. */
export function errorCode(thrown: unknown): string | null {
  const error = decisiveError(thrown);
  return error instanceof Error && 'code' in error && typeof error.code === 'string' ? error.code : null;
}

/**
 * Returns true if the operating system refused or failed to access a file: a missing permission, another program's
 * lock, a disk error. The file may be intact, so never treat it as damaged, changed or missing.
 */
export function isIoError(error: unknown): boolean {
  // Node's own codes, such as ERR_OUT_OF_RANGE, contain an underscore.
  return /^(E[A-Z0-9]+|UNKNOWN|Unknown system error .*)$/.test(errorCode(error) ?? '') && !isMissing(error);
}

/** A rejection handler that turns a missing file into null, and rethrows all other errors. */
export function nullIfMissing(error: unknown): null {
  if (isMissing(error)) return null;
  throw error;
}

function isMissing(error: unknown): boolean {
  return errorCode(error) === 'ENOENT' || errorCode(error) === 'ENOTDIR';
}
