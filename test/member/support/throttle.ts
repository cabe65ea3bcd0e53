import { setTimeout as delay } from 'node:timers/promises';
import type { MemberProcess } from './harness.ts';

const runMs = 150;

/** Gives a member a core only now and then, until `endMs` on the clock of `performance`. A pause of three seconds would be a sleep. */
export async function throttle({ child }: MemberProcess, pauseMs: number, endMs: number): Promise<void> {
  while (performance.now() < endMs) {
    child.kill('SIGSTOP');
    await delay(pauseMs);
    child.kill('SIGCONT');
    await delay(runMs);
  }
}
