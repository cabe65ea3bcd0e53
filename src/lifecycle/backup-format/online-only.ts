/** Tells a backup that a cloud drive has not downloaded from a damaged one. */
import { basename, dirname } from 'node:path';
import { errorCode } from '../../storage/errors.ts';
import type { FileLayer } from '../../storage/files/file-layer.ts';
import { notDownloadedError } from './backup-errors.ts';
import { isBackupName } from './backup-layout.ts';

/** iCloud up to macOS 13 hides a placeholder behind a dot. Nextcloud, ownCloud, odrive and Resilio only add an ending. */
const placeholder = /^\.(.+\.\w+)\.icloud$|^(.+\.\w+)\.(?:nextcloud|owncloud|cloud|rsls)$/;

/**
 * Newer drives download a file when it is read, which fails like this while they are offline. libuv has no names for the
 * errors of Windows, or for EDEADLK on macOS.
 */
const offlineCodes = /^(?:ETIMEDOUT|ENOTCONN|E(?:NET|HOST)(?:DOWN|UNREACH)|EDEADLK|UNKNOWN|Unknown system error -11)$/;

/** Returns the name of the file that a placeholder stands for, or null for any other. */
export function nameBehindPlaceholder(name: string): string | null {
  const [, hidden, suffixed] = placeholder.exec(name) ?? [];
  return hidden ?? suffixed ?? null;
}

/** Runs `read`. If it fails because the file is online-only, throws BackupError `not-downloaded` instead. */
export async function ifDownloaded<T>(path: string, files: FileLayer, read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    throw (await isOnlineOnly(path, error, files).catch(() => false)) ? notDownloadedError(path, error) : error;
  }
}

function isOfflineError(error: unknown): boolean {
  return offlineCodes.test(errorCode(error) ?? '');
}

export async function isEmptyFile(path: string, files: FileLayer): Promise<boolean> {
  await using file = await files.open(path, 'read');
  return (await file.size()) === 0;
}

async function isOnlineOnly(path: string, error: unknown, files: FileLayer): Promise<boolean> {
  const name = basename(path);
  if (nameBehindPlaceholder(name) !== null || isOfflineError(error)) return true;
  if (errorCode(error) === 'ENOENT') return (await files.list(dirname(path))).map(nameBehindPlaceholder).includes(name);
  // Some drives leave an empty file under the real name.
  return isBackupName(name) && (await isEmptyFile(path, files));
}
