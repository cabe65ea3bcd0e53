import { vi } from 'vitest';
import type { ControlClient } from '../../support/members/harness.ts';
import { patienceMs } from './desktop.ts';

/** Transfers leadership until `check` passes. On a busy machine, a transfer can fail, or an election can undo it at once. */
export async function transferLeadership(
  caller: Pick<ControlClient, 'call'>,
  to: string,
  check?: () => Promise<void>,
): Promise<void> {
  const transferAndCheck = async (): Promise<void> => {
    await caller.call('handOver', { to });
    await check?.();
  };
  await vi.waitFor(transferAndCheck, { timeout: patienceMs });
}
