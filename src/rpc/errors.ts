import type { ErrorCode } from '../api/contract.ts';
import { limits } from '../notes/types.ts';
import { decisiveError, isDiskFull, isOutOfDescriptors } from '../storage/errors.ts';

/** A failed API call, with a machine-readable `code` and a human-readable `message`. */
export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly code: ErrorCode;

  constructor(code: ErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

/**
 * The limit on the number of notes has been reached. Uses the `too-large` code, and
 * identifies the limit in the response's `data.limit`.
 */
export class NoteLimitError extends ApiError {
  constructor() {
    const most = limits.notes.toLocaleString('en');
    super(
      'too-large',
      `A group can have at most ${most} notes. Nothing was changed. Delete some notes, or move them to another group.`,
    );
  }
}

/**
 * An existing file blocks the backup. The response includes `data.canSetAside`, meaning that `backup.save` would
 * succeed with `setAside`.
 */
export class BackupInTheWayError extends ApiError {
  constructor(message: string) {
    super('other-backup', message);
  }
}

/** Something that keeps changes from being saved until it passes. Both parts are clauses without a full stop. */
export interface Obstacle {
  readonly cause: string;
  readonly remedy: string;
}

export const obstacles = {
  ownDisk: { cause: "This laptop's disk is full", remedy: 'Free some disk space' },
  otherDisks: {
    cause: 'Too many laptops in the cluster have full disks',
    remedy: 'Free disk space on one of them',
  },
  openFiles: {
    cause: 'This laptop has too many open files',
    remedy: 'Close other programs or raise the limit on open files',
  },
} as const satisfies Record<string, Obstacle>;

/** A change cannot be saved yet. If it `isApplied`, this is not a refusal. */
export class SavingPausedError extends ApiError {
  readonly obstacle: Obstacle;

  constructor(obstacle: Obstacle, { isApplied = false } = {}) {
    const effect = isApplied
      ? '. The change was applied but is not saved yet, so do not repeat it.'
      : ', so changes are rejected. All saved notes are safe.';
    super('disk-full', `${obstacle.cause}${effect} ${obstacle.remedy}, and saving will resume automatically.`);
    this.obstacle = obstacle;
  }
}

export function obstacleOf(error: unknown): Obstacle | null {
  if (error instanceof SavingPausedError) return error.obstacle;
  if (error instanceof ApiError) return obstacleOf(error.cause);
  if (isDiskFull(error)) return obstacles.ownDisk;
  return isOutOfDescriptors(error) ? obstacles.openFiles : null;
}

/** The disk has interrupted a step, which `DiskRetry` or the next startup will finish. */
export class PostponedError extends ApiError {
  constructor(cause: unknown) {
    super(
      'storage-failed',
      `This laptop cannot write to its disk: ${messageOf(cause).replace(/\.$/, '')}. The notes are safe, and Raftpad will continue automatically once the disk accepts writes.`,
    );
  }
}

export const closedClusterError = (): ApiError =>
  new ApiError(
    'busy',
    'This laptop is closing or reopening its notes, so the change was not saved. Try again in a moment.',
  );

export const noClusterError = (): ApiError =>
  new ApiError('not-a-member', 'This laptop is not in a cluster. Create or join one first.');

export const damagedError = (): ApiError =>
  new ApiError(
    'damaged',
    "This laptop's data is damaged and is being restored from the other members. Until that finishes, notes cannot be read or edited here.",
  );

export const rejoiningError = (): ApiError =>
  new ApiError(
    'damaged',
    'This laptop is joining the recovered cluster. Until that has finished, cancel the rejoin or open the archived copy to read your notes.',
  );

export const readOnlyError = (): ApiError =>
  new ApiError(
    'damaged',
    "This laptop's data is damaged, and no other laptop has a copy. You can export the readable notes or start a new cluster with them.",
  );

export const noMajorityError = (): ApiError =>
  new ApiError('no-majority', 'No leader is known, because too few laptops are reachable. Nothing was changed.');

export const busyError = (): ApiError =>
  new ApiError('busy', 'Another membership or leadership change is still in progress. Nothing was changed. Try again.');

export const observerError = (): ApiError =>
  new ApiError(
    'refused',
    'This laptop is a guest without a vote, so it cannot decide this. Nothing was changed. Ask a member with a vote.',
  );

export const divergedError = (): ApiError =>
  new ApiError(
    'diverged',
    "This laptop's notes have diverged and are being replaced with the majority's copy. Nothing was changed. Try again in a moment.",
  );

export const missingAttachmentError = (): ApiError =>
  new ApiError('file-unreadable', 'This laptop does not have the attachment. Try again when it has arrived.');

export function messageOf(thrown: unknown): string {
  const error = decisiveError(thrown);
  return error instanceof Error ? error.message : String(error);
}
