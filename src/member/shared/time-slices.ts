import { setImmediate as nextTurn } from 'node:timers/promises';

/**
 * Runs `steps` and pauses after each `sliceMs`, so that heartbeats and keystrokes do not wait. Returns the result of `steps`,
 * or null if `until` was true before a step.
 */
export async function runInSlices<Step, Result>(
  steps: Iterator<Step, Result>,
  sliceMs: number,
  { each, until }: { readonly each?: (step: Step) => void; readonly until?: () => boolean },
): Promise<Result | null> {
  let pauseAtMs = performance.now() + sliceMs;
  while (until?.() !== true) {
    const step = steps.next();
    if (step.done === true) return step.value;
    each?.(step.value);
    if (performance.now() < pauseAtMs) continue;
    await nextTurn();
    pauseAtMs = performance.now() + sliceMs;
  }
  return null;
}
