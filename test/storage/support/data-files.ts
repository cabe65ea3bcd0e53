import { readdirSync } from 'node:fs';

/** Lists a data directory without `lock.open`, which exists only on macOS and Windows and outlasts the lock. */
export function dataFilesIn(directory: string): string[] {
  return readdirSync(directory)
    .filter((name) => name !== 'lock.open')
    .sort();
}

/** A filter for copying the directory of a running member. Sockets cannot be copied, nor can `lock.open` on Windows. */
export function isCopyable(path: string): boolean {
  return !path.endsWith('.sock') && !path.endsWith('lock.open');
}
