import { createHash } from 'node:crypto';
import { realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** Returns `DIR/control.sock` or, on Windows, a named pipe derived from the directory's path. */
export function controlSocketPath(dataDirectory: string): string {
  if (process.platform !== 'win32') return join(dataDirectory, 'control.sock');
  return `\\\\.\\pipe\\raftpad-${createHash('sha256').update(resolve(dataDirectory)).digest('hex').slice(0, 32)}`;
}

/**
 * Returns all of the socket's paths. On Windows, the pipe has a second name if the directory's path is not canonical,
 * such as `c:\x` for `C:\x`.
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
