import { basename, join } from 'node:path';
import type { MemberRecord } from '../../replica/disk/member-record.ts';
import { ApiError, messageOf } from '../../rpc/errors.ts';
import type { DataDirectory } from '../../storage/data-directory.ts';
import {
  emptyDeletedFolder,
  unfinishedDeletions,
  deletionPath,
  startDeletion,
  finishDeletion,
} from '../../storage/archive.ts';
import type { ArchivedCopyRecord, MemberFile } from '../../storage/types.ts';
import { logger } from '../../system/logger.ts';

/**
 * Deletes `left/<folder>` and its entry in `member.json`. Renaming the folder is the commit point: a crash before it
 * leaves everything intact, and after it, `finishDeletions` completes the job at the next startup.
 *
 * @param hidden called after the rename
 * @returns the folder of any files that could not be deleted yet, or null
 * @throws ApiError `copy-in-use` or `copy-not-deleted`, in which case nothing was deleted
 */
export async function deleteArchivedCopy(
  directory: Pick<DataDirectory, 'leftPath' | 'files'>,
  record: MemberRecord,
  folder: string,
  hidden: () => void,
): Promise<string | null> {
  if (isInUse(record.file, folder)) {
    throw new ApiError('copy-in-use', 'This laptop still needs the files in this copy. Nothing was deleted.');
  }
  let isThere: boolean;
  try {
    isThere = await startDeletion(directory, folder);
  } catch (error) {
    const keptIn = join(directory.leftPath, folder);
    throw new ApiError(
      'copy-not-deleted',
      `The copy could not be deleted. All of its files are still in ${keptIn}. (${messageOf(error)})`,
    );
  }
  hidden();
  if (!isThere) {
    await record.save((file) => without(file, [folder]));
    return null;
  }
  try {
    // Delete the contents before writing `member.json`, because a full disk has no space for the write.
    await emptyDeletedFolder(directory, folder).catch(() => undefined); // retried below
    await record.save((file) => without(file, [folder]));
    await finishDeletion(directory, folder);
    return null;
  } catch (error) {
    const remainsIn = deletionPath(directory, folder);
    logger.error(`some files of a deleted copy remain in ${remainsIn}: ${messageOf(error)}`);
    return remainsIn;
  }
}

/**
 * Finishes interrupted deletions at startup. Resolves once `member.json` is updated, and deletes the files in the
 * background.
 */
export async function finishDeletions(
  directory: Pick<DataDirectory, 'leftPath' | 'files'>,
  record: MemberRecord,
): Promise<void> {
  const folders = await unfinishedDeletions(directory);
  if (folders.length === 0) return;
  const isListed = record.file.kept?.some(({ folder }) => folders.includes(folder)) === true;
  if (isListed) await record.save((file) => without(file, folders));
  for (const folder of folders) {
    void finishDeletion(directory, folder).catch((error: unknown) => {
      logger.error(`a deleted copy could not be removed: ${messageOf(error)}`);
    });
  }
}

/**
 * Removes deleted copies from `member.json`. Deleting the newest also clears the notice about this laptop's removal or
 * move, which the user must have seen by then.
 */
function without(file: MemberFile, folders: readonly string[]): Partial<MemberFile> {
  const isDeleted = ({ folder }: ArchivedCopyRecord): boolean => folders.includes(folder);
  const { kept = [], removed, copied } = file;
  const last = kept.at(-1);
  const isOfRemoval = last !== undefined && isDeleted(last);
  return {
    kept: kept.filter((each) => !isDeleted(each)),
    removed: isOfRemoval ? null : removed,
    copied: copied !== undefined && folders.includes(basename(copied)) ? undefined : copied,
  };
}

/** Whether files are still being moved into the folder, or `saveRecoveredTexts` has yet to read it. */
export function isInUse({ leaving, kept, repair }: MemberFile, folder: string): boolean {
  const last = leaving === true ? kept?.at(-1)?.folder : undefined;
  return last === folder || (repair !== undefined && basename(repair.keptIn) === folder);
}
