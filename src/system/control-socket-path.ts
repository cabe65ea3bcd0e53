import { createHash } from 'node:crypto';
import { join, resolve } from 'node:path';

/** Returns `DIR/control.sock`, or on Windows the name of a pipe that depends on the folder. */
export function controlSocketPath(dataDirectory: string): string {
  if (process.platform !== 'win32') return join(dataDirectory, 'control.sock');
  return `\\\\.\\pipe\\raftpad-${createHash('sha256').update(resolve(dataDirectory)).digest('hex').slice(0, 32)}`;
}
