import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { nodeFiles } from '../../../src/storage/files/file-layer.ts';
import { readLog } from '../../../src/storage/log/log-reader.ts';
import type { MemberProcess } from './harness.ts';

/**
 * Waits until the member's commit index would survive a kill. The index is written shortly after a commit, and there is
 * no event for it.
 */
export async function waitForStoredCommits(member: MemberProcess): Promise<void> {
  const { cluster } = await member.now();
  if (cluster === null) return;
  const untilMs = performance.now() + 45_000;
  while ((await storedCommitIndex(member)) < cluster.commitIndex) {
    if (performance.now() > untilMs) throw new Error(`${member.options.name} has not stored its commit index.`);
    await delay(25);
  }
}

/** Returns 0 if the read raced with one of the member's writes. */
async function storedCommitIndex({ dataDirectory }: MemberProcess): Promise<number> {
  const log = await readLog(path.join(dataDirectory, 'log'), nodeFiles).catch(() => null);
  return log?.sequence.hardState.commitIndex ?? 0;
}
