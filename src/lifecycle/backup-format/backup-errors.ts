import { BackupError } from '../../storage/errors.ts';

export function damagedBackupError(path: string, reason: string, cause?: unknown): BackupError {
  const message = `The backup ${path} is damaged: ${reason}. Nothing was changed. Choose another backup.`;
  return new BackupError('damaged', message, cause);
}

export function lockedBackupError(path: string): BackupError {
  return new BackupError('locked', `The backup ${path} is encrypted, and needs its backup key. Nothing was changed.`);
}

/** Nothing tells an empty placeholder from an emptied file, or a file that is still on its way from one that is gone. */
export function notDownloadedError(path: string, cause?: unknown): BackupError {
  const message =
    `The backup ${path}, or a file that it needs, is not downloaded yet, empty or missing. ` +
    'Download or copy its whole folder and try again, or choose another backup.';
  return new BackupError('not-downloaded', message, cause);
}
