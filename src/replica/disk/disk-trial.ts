/** Checks that the disk is writable before an irreversible step, such as leaving a cluster. */
import { join } from 'node:path';
import { ApiError, messageOf } from '../../rpc/errors.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import { isDiskFull } from '../../storage/errors.ts';
import { writeTemporary } from '../../storage/files/durable-file.ts';
import { defaultSpareBytes } from '../../storage/log/log-store.ts';

/**
 * Writes and deletes a test file, because free space says nothing about quotas, permissions or read-only disks.
 *
 * @param bytes by default, enough for a new log and its first entries
 * @throws ApiError `storage-failed`
 */
export async function requireDiskSpace(
  { path, files, logSizes }: Pick<DataDirectory, 'path' | 'files' | 'logSizes'>,
  bytes = 3 * (logSizes.spareBytes ?? defaultSpareBytes),
): Promise<void> {
  try {
    // Temporary files with this name are cleaned up at startup.
    await files.remove(await writeTemporary(join(path, 'member.json'), new Uint8Array(bytes), files));
  } catch (error) {
    throw nothingChangedError(error);
  }
}

/** Wraps a disk error that occurred before anything was changed. An ApiError is passed through. */
export function nothingChangedError(error: unknown): ApiError {
  if (error instanceof ApiError) return error;
  const message = isDiskFull(error)
    ? 'There is not enough disk space on this laptop. Nothing was changed. Free some disk space and try again.'
    : `This laptop's disk has failed: ${messageOf(error).replace(/\.$/, '')}. Nothing was changed. Check the disk, and try again.`;
  return new ApiError('storage-failed', message);
}
