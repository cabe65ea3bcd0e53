import type { networkInterfaces } from 'node:os';

/**
 * Wraps `list` so that it returns its last result on failure. Listing interfaces fails while an adapter is being
 * removed, or when the process runs out of file descriptors.
 */
export function withLastKnownInterfaces(list: typeof networkInterfaces): typeof networkInterfaces {
  let last: ReturnType<typeof list> = {};
  return () => {
    try {
      last = list();
    } catch {
      // The next call tries again.
    }
    return last;
  };
}
