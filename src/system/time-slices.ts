import { nextTurn, type Clock } from './clock.ts';

/**
 * Runs `steps`, yielding to the event loop every `sliceMs` so that heartbeats and keystrokes are not delayed. Returns
 * their result, or null if `until` stops them early.
 */
export async function runInSlices<Step, Result>(
  clock: Clock,
  steps: Iterator<Step, Result>,
  sliceMs: number,
  { each, until }: { readonly each?: (step: Step) => void; readonly until?: () => boolean },
): Promise<Result | null> {
  let pauseAtMs = clock.awakeMs() + sliceMs;
  while (until?.() !== true) {
    const step = steps.next();
    if (step.done === true) return step.value;
    each?.(step.value);
    if (clock.awakeMs() < pauseAtMs) continue;
    await nextTurn(clock);
    pauseAtMs = clock.awakeMs() + sliceMs;
  }
  return null;
}
