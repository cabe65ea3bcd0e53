import { homedir } from 'node:os';
import path from 'node:path';
import { app } from 'electron';

export type UserFolder = 'documents' | 'downloads' | 'home';

/** Returns null if the system cannot locate the folder, as on Windows when it was deleted or redirected to an absent drive. */
export function userFolder(name: UserFolder): string | null {
  try {
    const folder = app.getPath(name);
    return path.isAbsolute(folder) ? folder : null;
  } catch {
    return null;
  }
}

/** Returns the folder in which a dialog starts. Every dialog names one, because Electron would open Downloads. */
export function startingFolder(name: UserFolder): string {
  return userFolder(name) ?? homedir();
}
