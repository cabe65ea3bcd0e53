/** Detects files written by 0.1 in a data directory. `src/replica/disk/conversion/` converts them. */
import { join } from 'node:path';
import { exists, listArchiveFolders } from './archive.ts';
import type { DataDirectory } from './data-directory.ts';
import type { FileLayer } from './files/file-layer.ts';
import { isLegacyLog } from './log/legacy-segments.ts';

/** The folder for the original files, next to the converted ones. */
export const originalsName = 'before-update';
/** The staging folder for fully converted files that have not been moved into place yet. */
export const convertedName = 'converted';
/** Only 0.1 wrote this file, on every startup. The conversion removes it last. */
export const placeFileName = 'place.json';

/** Returns true if a conversion is needed, or was interrupted. */
export async function hasLegacyFiles(directory: DataDirectory): Promise<boolean> {
  const { path, files } = directory;
  if (await exists(join(path, placeFileName), files)) return true;
  const needsConversion = async (folder: string): Promise<boolean> =>
    (await exists(join(folder, convertedName), files)) || (await hasLegacyLog(folder, files));
  if (await needsConversion(path)) return true;
  for (const folder of await listArchiveFolders(directory)) {
    // An unreadable archived copy must not prevent startup. Opening the copy reports the error.
    if (await needsConversion(folder).catch(() => false)) return true;
  }
  return false;
}

export function hasLegacyLog(folder: string, files: FileLayer): Promise<boolean> {
  return isLegacyLog(join(folder, 'log'), files);
}
