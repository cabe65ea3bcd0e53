import { setTimeout as delay } from 'node:timers/promises';
import type { MemberProcess } from './harness.ts';

const runMs = 150;

/**
 * Starves a member of CPU until `endMs`, a `performance.now()` timestamp. A pause of three seconds would be treated as
 * the laptop sleeping.
 */
export async function throttle({ child }: MemberProcess, pauseMs: number, endMs: number): Promise<void> {
  while (performance.now() < endMs) {
    child.kill('SIGSTOP');
    await delay(pauseMs);
    child.kill('SIGCONT');
    await delay(runMs);
  }
}
