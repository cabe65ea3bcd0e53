/** Tries the disk before a step that cannot be undone, such as leaving a cluster. */
import { join } from 'node:path';
import type { DataDirectory } from '../../storage/data-directory.ts';
import { isDiskFull } from '../../storage/errors.ts';
import { writeTemporary } from '../../storage/files/durable-file.ts';
import { defaultSpareBytes } from '../../storage/log/log-store.ts';
import { ApiError, messageOf } from '../errors.ts';

/**
 * Writes and deletes a file, because the free space tells nothing of quotas, rights or a disk that has become read-only.
 *
 * @param bytes by default, enough for a new log and for the first entries in it
 * @throws ApiError `storage-failed`
 */
export async function requireRoom(
  { path, files, logSizes }: Pick<DataDirectory, 'path' | 'files' | 'logSizes'>,
  bytes = 3 * (logSizes.spareBytes ?? defaultSpareBytes),
): Promise<void> {
  try {
    // The next start deletes temporary files of this name.
    await files.remove(await writeTemporary(join(path, 'member.json'), new Uint8Array(bytes), files));
  } catch (error) {
    throw unchangedError(error);
  }
}

/** Reports a failure of the data disk that came before any change. An ApiError stays as it is. */
export function unchangedError(error: unknown): ApiError {
  if (error instanceof ApiError) return error;
  const message = isDiskFull(error)
    ? 'There is not enough disk space on this laptop. Nothing was changed. Free some disk space and try again.'
    : `This laptop's disk has failed: ${messageOf(error).replace(/\.$/, '')}. Nothing was changed. Check the disk, and try again.`;
  return new ApiError('storage-failed', message);
}
