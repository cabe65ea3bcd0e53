import { createHash } from 'node:crypto';
import { realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** Returns `DIR/control.sock`, or on Windows the name of a pipe that depends on the folder. */
export function controlSocketPath(dataDirectory: string): string {
  if (process.platform !== 'win32') return join(dataDirectory, 'control.sock');
  return `\\\\.\\pipe\\raftpad-${createHash('sha256').update(resolve(dataDirectory)).digest('hex').slice(0, 32)}`;
}

/**
 * Returns all paths of the socket. The pipe of Windows has a second name if the folder is not spelled as on the disk, such as
 * `c:\x` for `C:\x`. Earlier releases know only the first name.
 */
export function controlSocketPaths(dataDirectory: string): string[] {
  const spellings = process.platform === 'win32' ? [dataDirectory, realPathOf(dataDirectory)] : [dataDirectory];
  return [...new Set(spellings.map(controlSocketPath))];
}

function realPathOf(folder: string): string {
  try {
    return realpathSync.native(folder);
  } catch {
    return folder; // it is missing, or on a drive that has no real paths
  }
}
