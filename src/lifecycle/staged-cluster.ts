/**
 * A new cluster's initial files are built in `staged/`. Nothing is given up until they are complete, and after that
 * only renames and one small write remain.
 */
import { basename, join } from 'node:path';
import type { MemberId } from '../raft/types.ts';
import { clusterPaths, exists } from '../storage/archive.ts';
import { pathsIn, type DataDirectory } from '../storage/data-directory.ts';
import { makeDirectoryDurably } from '../storage/files/durable-file.ts';
import { logger } from '../system/logger.ts';
import { requireDiskSpace, nothingChangedError } from '../replica/disk/disk-trial.ts';
import { messageOf } from '../rpc/errors.ts';
import type { ClusterBootstrap } from './cluster-bootstrap.ts';

const stagedPath = ({ path }: DataDirectory): string => join(path, 'staged');

/** Writes a new cluster's files to `staged/`. Throws ApiError. Always call `discardStaged` afterwards, even on failure. */
export async function stageCluster(
  directory: DataDirectory,
  self: MemberId,
  bootstrap: ClusterBootstrap,
): Promise<void> {
  const { files } = directory;
  const path = stagedPath(directory);
  try {
    await files.removeTree(path);
    await makeDirectoryDurably(path, files);
    await bootstrap({ ...directory, ...pathsIn(path) }, self);
  } catch (error) {
    throw nothingChangedError(error);
  }
  await requireDiskSpace(directory);
}

/**
 * Moves the staged files into place. Their paths must be free, and they have no effect until `member.json` refers to
 * the cluster.
 */
export async function adoptStaged(directory: DataDirectory): Promise<void> {
  const { files } = directory;
  for (const place of clusterPaths(directory)) {
    const staged = join(stagedPath(directory), basename(place));
    if (await exists(staged, files)) await files.rename(staged, place);
  }
  await files.syncDirectory(directory.path);
  await files.syncDirectory(stagedPath(directory));
}

/** Deletes `staged/`. Never rejects, because this is retried at the next startup. */
export async function discardStaged(directory: DataDirectory): Promise<void> {
  await directory.files.removeTree(stagedPath(directory)).catch((error: unknown) => {
    logger.error(`the files of an unfinished cluster could not be removed: ${messageOf(error)}`);
  });
}
