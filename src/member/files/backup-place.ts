/** Decides which file a backup may replace. The name of a file proves nothing, because many groups are called "Private". */
import { link, lstat, rm } from 'node:fs/promises';
import { renameFile } from '../../storage/files/rename.ts';
import { ApiError } from '../errors.ts';
import { openBackup, type BackupSource } from '../lifecycle/save-backup.ts';

type NewBackup = Pick<BackupSource, 'cluster' | 'missing'>;

/**
 * Returns the step that gives a written backup the name `path`.
 *
 * @throws ApiError `other-backup`, now or from that step
 */
export async function placeFor(path: string, backup: NewBackup): Promise<(written: string) => Promise<void>> {
  if (await isFile(path)) {
    await requireReplaceable(path, backup);
    return (written) => renameFile(written, path);
  }
  return async (written) => {
    // Two laptops may save to one network disk at the same minute of each night.
    if (await tookFreeName(written, path)) return await rm(written);
    if (await isFile(path)) await requireReplaceable(path, backup);
    await renameFile(written, path);
  };
}

/** Unlike a rename, a link never replaces a file. Also returns false on a disk without links, such as a stick with FAT. */
function tookFreeName(written: string, path: string): Promise<boolean> {
  return link(written, path).then(
    () => true,
    () => false,
  );
}

async function isFile(path: string): Promise<boolean> {
  return (await lstat(path).catch(() => null))?.isFile() === true;
}

async function requireReplaceable(path: string, backup: NewBackup): Promise<void> {
  const reason = await reasonToKeep(path, backup);
  if (reason !== null)
    throw new ApiError('other-backup', `${path} ${reason}. Nothing was changed. Choose another name.`);
}

async function reasonToKeep(path: string, { cluster, missing }: NewBackup): Promise<string | null> {
  try {
    const { description: present } = await openBackup(path);
    if (present.clusterId !== cluster.id)
      return `is the backup of another group, “${present.clusterName}”, saved by ${present.savedBy}`;
    return missing !== null && present.missing === null ? 'is complete, and the notes here are damaged' : null;
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    // A backup of another account is unreadable, and so is one of a newer Raftpad.
    return error.code === 'not-a-backup' ? null : 'cannot be read, and may be the backup of another group';
  }
}
