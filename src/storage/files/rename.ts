import { renameSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';

/**
 * On Windows, a file cannot be renamed, replaced or deleted while another program has it open. Virus scanners open each
 * new file for a short time, so these errors are usually temporary there.
 */
const temporaryErrors: ReadonlySet<unknown> = new Set(['EPERM', 'EACCES', 'EBUSY']);
const retryDelayMs = 20;
/** How long to retry. This allows for a virus scan of a large snapshot. */
const limitMs = 10_000;
/** Shorter, because the synchronous version blocks the window. */
const blockingLimitMs = 1_000;

/** Renames a file and replaces the file at `to`. Retries on Windows while another program has one of the files open. */
export function renameFile(from: string, to: string): Promise<void> {
  return retryWhileLocked(() => rename(from, to));
}

/** Retries a rename or deletion while another program has the file open. */
export async function retryWhileLocked(change: () => Promise<void>): Promise<void> {
  const deadlineMs = performance.now() + limitMs;
  for (;;) {
    try {
      return await change();
    } catch (error) {
      if (!isTemporary(error) || performance.now() > deadlineMs) throw error;
    }
    await delay(retryDelayMs);
  }
}

/** A synchronous `renameFile` that gives up sooner. */
export function renameFileSync(from: string, to: string): void {
  const deadlineMs = performance.now() + blockingLimitMs;
  for (;;) {
    try {
      return renameSync(from, to);
    } catch (error) {
      if (!isTemporary(error) || performance.now() > deadlineMs) throw error;
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, retryDelayMs);
  }
}

function isTemporary(error: unknown): boolean {
  return process.platform === 'win32' && error instanceof Error && 'code' in error && temporaryErrors.has(error.code);
}
