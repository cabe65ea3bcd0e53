/**
 * The `.raftpad-mirror` file holds a mirror folder's ID. The path is not enough, because the folder may be moved, and
 * an unmounted disk may leave an empty mount point. Nor is the content, because the originals of imported notes are
 * identical.
 */
import { createHash, randomUUID } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { ApiError } from '../../rpc/errors.ts';
import { errorCode } from '../../storage/errors.ts';
import { nodeFiles } from '../../storage/files/file-layer.ts';
import type { MirrorLedger } from './mirror-ledger.ts';
import { readUserFile } from '../shared/user-files.ts';

const markerName = '.raftpad-mirror';
const maxIdBytes = 100;
/** How long another laptop may take to write to a marker that it has just created. */
const fillingMs = 300;

/**
 * Claims a folder for this laptop's mirror and returns its ID, assigning one if necessary.
 *
 * @throws ApiError if the folder belongs to another laptop, because every note would be written twice
 */
export async function claimFolder(folder: string, self: string, ledger: MirrorLedger | null): Promise<string> {
  // The prefix proves ownership even if we crash before the ID reaches the ledger.
  const prefix = `${createHash('sha256').update(self).digest('hex').slice(0, 16)}-`;
  const id = await ensureFolderId(folder, prefix + randomUUID());
  if (id.startsWith(prefix) || ledger?.knowsFolder(id) === true) return id;
  throw new ApiError(
    'refused',
    `${folder} contains the mirror of another laptop. Nothing was changed. Choose an empty folder.`,
  );
}

/** Returns a folder's ID, or assigns `newId` if it has none. If two laptops race, only one wins. */
export async function ensureFolderId(folder: string, newId: string): Promise<string> {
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
  return await ensureFolderId(folder, newId);
}

/** Returns null if the folder or its marker is missing, or the marker is empty. */
export async function folderIdOf(folder: string): Promise<string | null> {
  try {
    const id = (await readUserFile(join(folder, markerName), maxIdBytes))?.toString().trim() ?? 'unreadable';
    return id === '' ? null : id;
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return null;
    throw error;
  }
}
