import { basename, dirname, join } from 'node:path';
import type { DataDirectory } from './data-directory.ts';
import { makeDirectoryDurably } from './files/durable-file.ts';
import { errorCode } from './errors.ts';
import type { FileLayer } from './files/file-layer.ts';
import { readMemberFile, writeMemberFile } from './identity/member-file.ts';

type ArchivePaths = Pick<DataDirectory, 'leftPath' | 'damagedPath' | 'files'>;

/*
 * Files that this laptop no longer uses are moved rather than deleted. `left/` holds the files of clusters that it has
 * left, and `damaged/` holds corrupt files. They are only deleted at the user's request, or once the cluster has
 * everything in them.
 *
 * `now` is Unix time in milliseconds. The stores must be closed first.
 */

/**
 * Moves the files of a cluster that this laptop has left into `left/<clusterId>-<time>/`, and returns that path.
 * Missing files are skipped, so the call can be repeated after a crash.
 *
 * Remove the cluster from `member.json` first. Otherwise a crash between the two steps would leave an active member
 * that has forgotten its log and vote. A member that starts up without a cluster repeats the call if `hasClusterFiles`.
 */
export async function archiveCluster(directory: DataDirectory, clusterId: string, now: number): Promise<string> {
  // Validate the ID, because it becomes part of a path.
  if (!/^[0-9A-Za-z-]{1,64}$/.test(clusterId)) throw new Error(`${JSON.stringify(clusterId)} is not a cluster ID`);
  const destination = await unusedArchivePath(directory, clusterId, now);
  await moveToArchive(directory, clusterPaths(directory), destination);
  return destination;
}

/**
 * Moves a copied data directory's member state, including its identity, into `left/copied-<time>-<clusterId>/`, and
 * returns that path. After a crash, `isCopy` in `member.json` causes the call to be repeated at startup.
 */
export async function archiveCopiedMember(directory: DataDirectory, now: number): Promise<string> {
  const { identityPath, memberFilePath, files } = directory;
  const file = await readMemberFile(memberFilePath, files);
  if (file !== null) await writeMemberFile(memberFilePath, { ...file, isCopy: true }, files);
  const destination = await copiedPath(directory, file?.cluster?.id ?? '', now);
  await moveToArchive(directory, [identityPath, ...clusterPaths(directory), memberFilePath], destination);
  return destination;
}

/**
 * Reuses the folder of an interrupted move (one without `member.json`), because the notes are only readable if all
 * files are together.
 */
async function copiedPath(directory: DataDirectory, clusterId: string, now: number): Promise<string> {
  const { leftPath, memberFilePath, files } = directory;
  const last = (await copiedFolders(directory)).at(-1);
  if (last !== undefined && !(await exists(join(last, basename(memberFilePath)), files))) return last;
  // Validate the ID, because it becomes part of a path.
  const suffix = /^[0-9a-f]{32}$/.test(clusterId) ? `-${clusterId}` : '';
  return unusedPath(join(leftPath, `copied-${timestamp(now)}${suffix}`), files);
}

/** Returns the paths of the folders that `archiveCopiedMember` has created, oldest first. */
export async function copiedFolders(directory: ArchivePaths): Promise<string[]> {
  return (await listArchiveFolders(directory))
    .filter((path) => parseArchiveFolderName(basename(path)).copiedAtMs !== null)
    .sort();
}

/** Parses the name of a folder in `left/`. Up to 0.6, the name of a copied directory had no cluster ID, which is then ''. */
export function parseArchiveFolderName(name: string): {
  readonly clusterId: string;
  readonly copiedAtMs: number | null;
} {
  const [, time, clusterId = ''] = /^copied-(\d{8}T\d{6}Z)(?:-([0-9a-f]{32}))?/.exec(name) ?? [];
  if (time === undefined) return { clusterId: name.replace(/-.*/, ''), copiedAtMs: null };
  return { clusterId, copiedAtMs: Date.parse(time.replace(/(....)(..)(..T..)(..)/, '$1-$2-$3:$4:')) || 0 };
}

/** Returns true if the directory holds a log, a snapshot, an outbox or attachments. */
export async function hasClusterFiles(directory: DataDirectory): Promise<boolean> {
  for (const path of clusterPaths(directory)) {
    if (await exists(path, directory.files)) return true;
  }
  return false;
}

/** Returns all files and folders of the cluster. The log comes last, because it is moved last. */
export function clusterPaths({
  attachmentsPath,
  unsentPath,
  outboxPath,
  snapshotsPath,
  logPath,
}: DataDirectory): readonly string[] {
  return [attachmentsPath, unsentPath, outboxPath, snapshotsPath, logPath];
}

/**
 * Returns a new path in `damaged/`. A caller that must find the files again after a crash persists this path before
 * `moveToArchive`.
 */
export function unusedDamagedPath({ damagedPath, files }: ArchivePaths, now: number): Promise<string> {
  return unusedPath(join(damagedPath, timestamp(now)), files);
}

/** Returns a new path in `left/`, as `unusedDamagedPath` does for `damaged/`. */
export function unusedArchivePath({ leftPath, files }: ArchivePaths, clusterId: string, now: number): Promise<string> {
  return unusedPath(join(leftPath, `${clusterId}-${timestamp(now)}`), files);
}

/**
 * Durably moves files or directories into `destination`, without overwriting anything. Missing files are skipped, so
 * the call can be repeated after a crash.
 *
 * @param destination from `unusedDamagedPath` or `unusedArchivePath`; still valid if the data directory has moved since
 */
export async function moveToArchive(
  { leftPath, damagedPath, files }: ArchivePaths,
  paths: readonly string[],
  destination: string,
): Promise<void> {
  const archive = basename(dirname(destination)) === basename(leftPath) ? leftPath : damagedPath;
  const target = join(archive, basename(destination));
  await makeDirectoryDurably(archive, files);
  await makeDirectoryDurably(target, files);
  for (const path of paths) await moveIfPresent(path, await unusedPath(join(target, basename(path)), files), files);
  // Sync the new names first, so that a power cut may leave both names but never neither.
  await files.syncDirectory(target);
  for (const parent of new Set(paths.map((path) => dirname(path)))) {
    if (await exists(parent, files)) await files.syncDirectory(parent);
  }
}

/**
 * Deletes what a completed repair has replaced: the log and snapshots in `keptIn`, and any snapshots that were set aside
 * earlier. Other folders may belong to a cluster that nobody could repair, and an outbox is never replaced.
 */
export async function deleteRepairedFiles({ damagedPath, files }: ArchivePaths, keptIn: string): Promise<void> {
  for (const folder of await listIfPresent(damagedPath, files)) {
    const path = join(damagedPath, folder);
    const names = await listIfPresent(path, files);
    const isReplaced = (name: string): boolean =>
      name.endsWith('.snapshot') || (folder === basename(keptIn) && /^(?:log|snapshots)(?:-\d+)?$/.test(name));
    const replaced = names.filter(isReplaced);
    if (replaced.length === 0) continue;
    await removeDurably(path, replaced, files);
    if (replaced.length === names.length) await files.removeTree(path);
  }
}

/** Removes the named files and folders from `folder`, so that a power cut cannot bring back anything in them. */
export async function removeDurably(folder: string, names: readonly string[], files: FileLayer): Promise<void> {
  for (const name of names) {
    const path = join(folder, name);
    const inner = await listIfPresent(path, files);
    if (inner.length > 0) await removeDurably(path, inner, files);
    await files.removeTree(path);
  }
  await files.syncDirectory(folder);
}

async function moveIfPresent(from: string, to: string, files: FileLayer): Promise<void> {
  if (await exists(from, files)) await files.rename(from, to);
}

/** Returns `wanted`, with a numeric suffix if the name is taken. */
export async function unusedPath(wanted: string, files: FileLayer): Promise<string> {
  for (let count = 1; ; count += 1) {
    const path = count === 1 ? wanted : `${wanted}-${count}`;
    if (!(await exists(path, files))) return path;
  }
}

export async function exists(path: string, files: FileLayer): Promise<boolean> {
  return (await listIfPresent(dirname(path), files)).includes(basename(path));
}

/** Windows does not allow colons in file names: `20261122T030011Z`. */
function timestamp(nowMs: number): string {
  return new Date(nowMs).toISOString().replace(/[-:]|\.\d+/g, '');
}

/*
 * A folder in `left/` is deleted in three steps: `startDeletion` renames it, `emptyDeletedFolder` removes its contents,
 * and `finishDeletion` removes the folder itself. Until then, its presence at startup shows that a deletion was
 * interrupted.
 */

/** Renames a folder to mark it for deletion. Returns false if `left/` has no such folder. */
export async function startDeletion(directory: Omit<ArchivePaths, 'damagedPath'>, folder: string): Promise<boolean> {
  const { leftPath, files } = directory;
  const renamed = deletionPath(directory, folder);
  try {
    await files.rename(join(leftPath, folder), renamed);
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return false;
    throw error;
  }
  await files.syncDirectory(leftPath);
  return true;
}

export async function emptyDeletedFolder(directory: Omit<ArchivePaths, 'damagedPath'>, folder: string): Promise<void> {
  const path = deletionPath(directory, folder);
  for (const name of await directory.files.list(path)) await directory.files.removeTree(join(path, name));
}

/** Removes the folder, and any content that `emptyDeletedFolder` did not remove. */
export async function finishDeletion(directory: Omit<ArchivePaths, 'damagedPath'>, folder: string): Promise<void> {
  await directory.files.removeTree(deletionPath(directory, folder));
}

export async function unfinishedDeletions({ leftPath, files }: Omit<ArchivePaths, 'damagedPath'>): Promise<string[]> {
  const names = await listIfPresent(leftPath, files);
  const renamed = names.filter((name) => name.startsWith(deletionPrefix));
  return renamed.map((name) => name.slice(deletionPrefix.length)).filter(isFolderName);
}

/** Returns the paths of all folders in `left/` that are not being deleted. */
export async function listArchiveFolders({ leftPath, files }: Omit<ArchivePaths, 'damagedPath'>): Promise<string[]> {
  return (await listIfPresent(leftPath, files)).filter(isFolderName).map((name) => join(leftPath, name));
}

export function deletionPath({ leftPath }: Pick<DataDirectory, 'leftPath'>, folder: string): string {
  if (!isFolderName(folder)) throw new Error(`${JSON.stringify(folder)} is not a folder of ${leftPath}`);
  return join(leftPath, `${deletionPrefix}${folder}`);
}

const deletionPrefix = 'deleting-';

/** Rejects names that could escape `left/`. */
function isFolderName(name: string): boolean {
  return /^[0-9A-Za-z-]{1,120}$/.test(name) && !name.startsWith(deletionPrefix);
}

export async function listIfPresent(path: string, files: FileLayer): Promise<string[]> {
  try {
    return await files.list(path);
  } catch (error) {
    if (errorCode(error) === 'ENOENT' || errorCode(error) === 'ENOTDIR') return [];
    throw error;
  }
}
