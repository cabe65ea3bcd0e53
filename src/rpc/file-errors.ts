import type { ErrorCode } from '../api/contract.ts';
import { SnapshotError } from '../notes/encoding/snapshot-error.ts';
import { BackupError, decisiveError, DiskFullError, errorCode, isOutOfDescriptors } from '../storage/errors.ts';
import { ApiError, messageOf, obstacles } from './errors.ts';

/**
 * Converts an error from reading or writing a backup or text file into an ApiError. System errors get the code
 * `otherwise`.
 */
export function fileError(thrown: unknown, otherwise: 'file-unreadable' | 'file-unwritable'): unknown {
  const error = decisiveError(thrown);
  if (error instanceof ApiError) return error;
  if (error instanceof BackupError) return new ApiError(codeOf[error.problem], error.message);
  if (error instanceof SnapshotError) {
    return new ApiError(error.problem === 'newer-format' ? 'backup-newer' : 'backup-damaged', error.message);
  }
  if (error instanceof DiskFullError) return new ApiError('file-unwritable', error.message, { cause: error });
  if (errorCode(error) === null) return error;
  if (isOutOfDescriptors(error)) {
    const { cause, remedy } = obstacles.openFiles;
    return new ApiError(otherwise, `${cause}. ${remedy}, then try again.`, { cause: error });
  }
  const what = otherwise === 'file-unwritable' ? 'The file could not be written' : 'The file could not be read';
  return new ApiError(otherwise, `${what}: ${messageOf(error).replace(/\.$/, '')}. Nothing else was changed.`, {
    cause: error,
  });
}

const codeOf = {
  'not-a-backup': 'not-a-backup',
  damaged: 'backup-damaged',
  newer: 'backup-newer',
  locked: 'backup-locked',
  'not-downloaded': 'backup-not-downloaded',
} as const satisfies Record<BackupError['problem'], ErrorCode>;
