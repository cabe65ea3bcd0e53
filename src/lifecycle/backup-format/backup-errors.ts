import { BackupError } from '../../storage/errors.ts';

export function damagedBackupError(path: string, reason: string, cause?: unknown): BackupError {
  const message = `The backup ${path} is damaged: ${reason}. Nothing was changed. Choose another backup.`;
  return new BackupError('damaged', message, cause);
}

export function lockedBackupError(path: string): BackupError {
  return new BackupError('locked', `The backup ${path} is encrypted, and needs its backup key. Nothing was changed.`);
}

export function notDownloadedError(path: string, cause?: unknown): BackupError {
  const message = `The backup ${path} has not been downloaded yet. Nothing was changed. Download its whole folder, and try again.`;
  return new BackupError('not-downloaded', message, cause);
}
