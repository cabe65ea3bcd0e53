/**
 * Converts a data directory of release 0.1 (docs/development/storage.md, "The upgrade from 0.1"). Each step can be repeated,
 * so the next start continues after a crash. The original files are kept.
 */
import { basename, join } from 'node:path';
import { z } from 'zod';
import { clusterPaths, exists, leftFolders, moveToArchive, unusedPath } from '../../../storage/archive.ts';
import type { DataDirectory } from '../../../storage/data-directory.ts';
import { convertedName, hasEarlierLog, originalsName, placeFileName } from '../../../storage/earlier-files.ts';
import { crc32c } from '../../../storage/files/crc32c.ts';
import { makeDirectoryDurably, writeFileDurably } from '../../../storage/files/durable-file.ts';
import { readWhole, type FileLayer } from '../../../storage/files/file-layer.ts';
import { parseMemberFile, readMemberFile, writeMemberFile } from '../../../storage/identity/member-file.ts';
import type { MemberFile } from '../../../storage/types.ts';
import { convertCluster, type ClusterConversion } from './convert-cluster.ts';

/** Requires the lock. Throws MemberFileDamagedError, NewerFormatError, DiskFullError, and the errors of the system. */
export async function convertDirectory(directory: DataDirectory): Promise<void> {
  const { path, memberFilePath, files } = directory;
  await convertMemberFile(directory);
  const file = await readMemberFile(memberFilePath, files);
  if (file === null) return;
  await gatherFiles(directory, file);
  for (const folder of await leftFolders(directory)) {
    const left = file.kept?.find((each) => each.folder === basename(folder)) ?? {};
    await convertFolder(directory, folder, left);
  }
  await convertFolder(directory, path, null);
  if (!(await exists(join(path, placeFileName), files))) return;
  await copyOriginal(directory, placeFileName);
  await files.remove(join(path, placeFileName));
  await files.syncDirectory(path);
}

/** Leaves a file that it does not recognise to `readMemberFile`, which explains the problem. */
async function convertMemberFile(directory: DataDirectory): Promise<void> {
  const { memberFilePath, files } = directory;
  if (!(await exists(memberFilePath, files))) return;
  const file = earlierMemberFile(Buffer.from(await readWhole(memberFilePath, files)).toString('utf8'));
  if (file === null) return;
  await copyOriginal(directory, basename(memberFilePath));
  await writeMemberFile(memberFilePath, file, files);
}

/** The only difference is the field `admissions`. Its signatures cover other data than today's, so they are dropped. */
function earlierMemberFile(text: string): MemberFile | null {
  try {
    const { checksum, ...fields } = z.record(z.string(), z.unknown()).parse(JSON.parse(text));
    if (Number(`0x${String(checksum)}`) !== crc32c(Buffer.from(JSON.stringify(fields)))) return null;
    return parseMemberFile(Object.fromEntries(Object.entries(fields).filter(([name]) => name !== 'admissions')));
  } catch {
    return null;
  }
}

/**
 * Brings the log, snapshots and outbox of each cluster into one folder. A repair or rejoin cannot continue, because the
 * other laptops convert their logs too, so its files come back. That includes the repair that 0.2 began because it
 * took the log for damaged.
 */
async function gatherFiles(directory: DataDirectory, file: MemberFile): Promise<void> {
  const { path, leftPath, damagedPath, memberFilePath, files } = directory;
  const moveBack = async (from: string, to: string): Promise<boolean> => {
    const hasConvertedLog = (await exists(join(to, 'log'), files)) && !(await hasEarlierLog(to, files));
    if (!hasConvertedLog && (await hasEarlierLog(from, files))) await replaceFiles(from, to, files);
    return await hasEarlierLog(to, files);
  };

  let { repair } = file;
  if (repair !== undefined) {
    const keptIn = join(repair.damage === null ? leftPath : damagedPath, basename(repair.keptIn));
    if (await moveBack(keptIn, path)) repair = undefined;
  }
  const kept = [...(file.kept ?? [])];
  for (const [position, { damaged, ...record }] of kept.entries()) {
    const folder = join(leftPath, record.folder);
    const isMoving = file.leaving === true && position === kept.length - 1;
    if (isMoving) await moveToArchive(directory, clusterPaths(directory), folder);
    if (damaged !== undefined && (await moveBack(join(damagedPath, damaged), folder))) kept[position] = record;
  }
  await writeMemberFile(memberFilePath, { ...file, repair, kept }, files);
}

/** One rename decides: before it, the next start converts again. After it, the next start only moves files. */
async function convertFolder(directory: DataDirectory, folder: string, left: ClusterConversion['left']): Promise<void> {
  const { files } = directory;
  const converted = join(folder, convertedName);
  if (!(await exists(converted, files))) {
    if (!(await hasEarlierLog(folder, files))) return;
    const unfinished = join(folder, 'converting');
    await files.removeTree(unfinished);
    await makeDirectoryDurably(unfinished, files);
    await convertCluster(directory, { from: folder, to: unfinished, left });
    await files.rename(unfinished, converted);
  }
  await files.syncDirectory(folder);
  await replaceFiles(converted, folder, files);
  await files.removeTree(converted);
  await files.syncDirectory(folder);
}

/** Moves the files of a cluster. The log comes last, because it shows that the work is unfinished. */
async function replaceFiles(from: string, to: string, files: FileLayer): Promise<void> {
  for (const name of ['outbox', 'snapshots', 'log']) {
    if (!(await exists(join(from, name), files))) continue;
    await keepOriginal(to, name, files);
    await files.rename(join(from, name), join(to, name));
    await files.syncDirectory(to);
    await files.syncDirectory(from);
  }
}

async function copyOriginal({ path, files }: DataDirectory, name: string): Promise<void> {
  const original = join(path, originalsName, name);
  await makeDirectoryDurably(join(path, originalsName), files);
  if (await exists(original, files)) await files.syncDirectory(join(path, originalsName));
  else await writeFileDurably(original, await readWhole(join(path, name), files), files);
}

async function keepOriginal(folder: string, name: string, files: FileLayer): Promise<void> {
  if (!(await exists(join(folder, name), files))) return;
  const originals = join(folder, originalsName);
  await makeDirectoryDurably(originals, files);
  await files.rename(join(folder, name), await unusedPath(join(originals, name), files));
  await files.syncDirectory(originals);
  await files.syncDirectory(folder);
}
