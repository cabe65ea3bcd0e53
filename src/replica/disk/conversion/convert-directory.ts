/**
 * Converts a 0.1 data directory (docs/development/storage.md, "Upgrading from 0.1"). Every step is idempotent, so the
 * conversion resumes after a crash. The original files are kept.
 */
import { basename, join } from 'node:path';
import { z } from 'zod';
import { clusterPaths, exists, listArchiveFolders, moveToArchive, unusedPath } from '../../../storage/archive.ts';
import type { DataDirectory } from '../../../storage/data-directory.ts';
import { convertedName, hasLegacyLog, originalsName, placeFileName } from '../../../storage/legacy-files.ts';
import { crc32c } from '../../../storage/files/crc32c.ts';
import { makeDirectoryDurably, writeFileDurably } from '../../../storage/files/durable-file.ts';
import { readWholeFile, type FileLayer } from '../../../storage/files/file-layer.ts';
import { parseMemberFile, readMemberFile, writeMemberFile } from '../../../storage/identity/member-file.ts';
import type { MemberFile } from '../../../storage/types.ts';
import { convertCluster, type ClusterConversion } from './convert-cluster.ts';

/** Requires the lock. Throws MemberFileDamagedError, NewerFormatError, DiskFullError or system errors. */
export async function convertDirectory(directory: DataDirectory): Promise<void> {
  const { path, memberFilePath, files } = directory;
  await convertMemberFile(directory);
  const file = await readMemberFile(memberFilePath, files);
  if (file === null) return;
  await gatherFiles(directory, file);
  for (const folder of await listArchiveFolders(directory)) {
    const left = file.kept?.find((each) => each.folder === basename(folder)) ?? {};
    await convertFolder(directory, folder, left);
  }
  await convertFolder(directory, path, null);
  if (!(await exists(join(path, placeFileName), files))) return;
  await copyOriginal(directory, placeFileName);
  await files.remove(join(path, placeFileName));
  await files.syncDirectory(path);
}

/** An unrecognised file is left for `readMemberFile` to report. */
async function convertMemberFile(directory: DataDirectory): Promise<void> {
  const { memberFilePath, files } = directory;
  if (!(await exists(memberFilePath, files))) return;
  const file = earlierMemberFile(Buffer.from(await readWholeFile(memberFilePath, files)).toString('utf8'));
  if (file === null) return;
  await copyOriginal(directory, basename(memberFilePath));
  await writeMemberFile(memberFilePath, file, files);
}

/**
 * Parses a 0.1 `member.json`. Only its `admissions` field differs, and is dropped because its signatures cover
 * different data.
 */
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
 * Gathers each cluster's log, snapshots and outbox in one folder. An unfinished repair or rejoin cannot resume, because
 * the other laptops convert their logs too, so its files are moved back. This includes a repair that 0.2 started
 * because it mistook the log for a corrupt one.
 */
async function gatherFiles(directory: DataDirectory, file: MemberFile): Promise<void> {
  const { path, leftPath, damagedPath, memberFilePath, files } = directory;
  const moveBack = async (from: string, to: string): Promise<boolean> => {
    const hasConvertedLog = (await exists(join(to, 'log'), files)) && !(await hasLegacyLog(to, files));
    if (!hasConvertedLog && (await hasLegacyLog(from, files))) await replaceFiles(from, to, files);
    return await hasLegacyLog(to, files);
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

/**
 * Converts one cluster's folder. The rename is the commit point: a crash before it restarts the conversion, and after
 * it, the files only need moving into place.
 */
async function convertFolder(directory: DataDirectory, folder: string, left: ClusterConversion['left']): Promise<void> {
  const { files } = directory;
  const converted = join(folder, convertedName);
  if (!(await exists(converted, files))) {
    if (!(await hasLegacyLog(folder, files))) return;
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

/** Moves a cluster's files. The log goes last, because its presence marks the move as unfinished. */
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
  else await writeFileDurably(original, await readWholeFile(join(path, name), files), files);
}

async function keepOriginal(folder: string, name: string, files: FileLayer): Promise<void> {
  if (!(await exists(join(folder, name), files))) return;
  const originals = join(folder, originalsName);
  await makeDirectoryDurably(originals, files);
  await files.rename(join(folder, name), await unusedPath(join(originals, name), files));
  await files.syncDirectory(originals);
  await files.syncDirectory(folder);
}
