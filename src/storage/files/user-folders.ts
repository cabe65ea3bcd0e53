/** Makes changes to the user's own folders durable, so that a drive can be pulled as soon as a save has succeeded. */
import { mkdir } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { errorCode } from '../errors.ts';
import { nodeFiles } from './file-layer.ts';

/** Makes a folder's entries durable. Throws system errors. */
export async function syncUserFolder(folder: string): Promise<void> {
  try {
    await nodeFiles.syncDirectory(folder);
  } catch (error) {
    // A folder for handing in files may be written to, but not opened.
    if (errorCode(error) !== 'EACCES' && errorCode(error) !== 'EPERM') throw error;
  }
}

/** Durably creates a folder and its parents, if they are missing. Throws system errors. */
export async function makeUserFolder(folder: string): Promise<void> {
  const path = resolve(folder);
  const outermost = await mkdir(path, { recursive: true });
  if (outermost === undefined) return;
  for (let made = path; made !== dirname(made); made = dirname(made)) {
    await syncUserFolder(dirname(made));
    if (made === outermost) return;
  }
}
