import { nextTurn, type LaptopClock } from '../../system/clock.ts';

/**
 * Runs `steps` and pauses after each `sliceMs`, so that heartbeats and keystrokes do not wait. Returns the result of `steps`,
 * or null if `until` was true before a step.
 */
export async function runInSlices<Step, Result>(
  clock: LaptopClock,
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
