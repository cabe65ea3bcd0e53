/**
 * The file `.raftpad-mirror` contains the ID of a mirror's folder. The path cannot identify a folder: the folder may be moved,
 * and an absent disk may leave an empty mount point. The texts cannot either, because the originals of imported notes have
 * the same.
 */
import { createHash, randomUUID } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { errorCode } from '../../../storage/errors.ts';
import { nodeFiles } from '../../../storage/files/file-layer.ts';
import { ApiError } from '../../errors.ts';
import type { MirrorLedger } from './mirror-ledger.ts';
import { readUserFile } from '../shared/user-files.ts';

const markerName = '.raftpad-mirror';
const maxIdBytes = 100;
/** Another laptop that has just created a marker fills it within this time. */
const fillingMs = 300;

/**
 * Returns the ID of a folder in which this laptop may mirror, and gives it one if necessary.
 *
 * @throws ApiError if the folder belongs to another laptop, which would write each note a second time
 */
export async function claimFolder(folder: string, self: string, ledger: MirrorLedger | null): Promise<string> {
  // The prefix proves the claim even if a crash comes before the ledger has the ID.
  const prefix = `${createHash('sha256').update(self).digest('hex').slice(0, 16)}-`;
  const id = await mark(folder, prefix + randomUUID());
  if (id.startsWith(prefix) || ledger?.knowsFolder(id) === true) return id;
  throw new ApiError(
    'refused',
    `${folder} contains the mirror of another laptop. Nothing was changed. Choose an empty folder.`,
  );
}

/** Returns the ID in a folder. Stores `newId` if the folder has none. Of two laptops that try at once, only one succeeds. */
export async function mark(folder: string, newId: string): Promise<string> {
  const path = join(folder, markerName);
  try {
    await writeFile(path, `${newId}\n`, { flag: 'wx', flush: true });
    await nodeFiles.syncDirectory(folder);
    return newId;
  } catch (error) {
    if (errorCode(error) !== 'EEXIST') throw error;
  }
  const found = (await folderIdOf(folder)) ?? (await delay(fillingMs).then(() => folderIdOf(folder)));
  if (found !== null) return found;
  await rm(path, { force: true }); // a crash left the marker empty
  return await mark(folder, newId);
}

/** Null: the folder or its marker is missing, or the marker is empty. */
export async function folderIdOf(folder: string): Promise<string | null> {
  try {
    const id = (await readUserFile(join(folder, markerName), maxIdBytes))?.toString().trim() ?? 'unreadable';
    return id === '' ? null : id;
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return null;
    throw error;
  }
}
