import { expect, vi } from 'vitest';
import type { MemberProcess } from './harness.ts';
import { longTimeout } from './notes.ts';

/** Waits until a note's edits have become a draft for lack of a majority. */
export async function waitForDraft(member: Pick<MemberProcess, 'call'>, note: string): Promise<void> {
  const holders = async (): Promise<unknown> =>
    (await member.call('notes.list', {})).notes.find((line) => line.note === note)?.draftHolders ?? null;
  await vi.waitFor(async () => expect(await holders()).not.toBeNull(), { timeout: longTimeout.timeoutMs });
}
