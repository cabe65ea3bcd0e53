/** Reads which release is on disk. It differs from the running one after an installation over the running app. */
import { readFileSync, watchFile } from 'node:fs';
import path from 'node:path';
import { app } from 'electron';
import { z } from 'zod';
import { installerFormats, releaseFileName, type InstalledRelease } from '../../src/system/installers.ts';

const schema = z.object({ version: z.string(), format: z.enum(installerFormats).optional() });

// Electron keeps reading the archive that it has opened, so a packaged app needs a file outside it.
const file = app.isPackaged
  ? path.join(process.resourcesPath, releaseFileName)
  : path.join(app.getAppPath(), 'package.json');

/** Returns null while an installer is replacing the file. */
export function installedRelease(): InstalledRelease | null {
  try {
    return schema.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    return null;
  }
}

/** Polls, because an installer may replace the whole folder. */
export function watchInstalledVersion(listener: (version: string) => void): void {
  watchFile(file, { persistent: false }, () => {
    const release = installedRelease();
    if (release !== null) listener(release.version);
  });
}
