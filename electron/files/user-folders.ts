import path from 'node:path';
import { app } from 'electron';

export type UserFolder = 'documents' | 'downloads';

/** Returns null if the system cannot locate the folder, as on Windows when it was deleted or redirected to an absent drive. */
export function userFolder(name: UserFolder): string | null {
  try {
    const folder = app.getPath(name);
    return path.isAbsolute(folder) ? folder : null;
  } catch {
    return null;
  }
}

/** Returns the options that make an open dialog start in this folder. Without the folder, the system chooses one. */
export function startingIn(name: UserFolder): { readonly defaultPath?: string } {
  const folder = userFolder(name);
  return folder === null ? {} : { defaultPath: folder };
}
