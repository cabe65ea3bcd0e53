import { outlookOf, type Outlook } from '../../../src/simulation/lab/lessons/outlook.ts';
import type { Lab } from '../../../src/simulation/lab/lab.ts';
import type { TaskProgress } from '../../../src/simulation/lab/lessons/lesson.ts';

/** About a second of playback. */
const shortestIntervalMs = 40;
/** This verdict takes the longest to reach, and has already tried waiting this long. */
const stuckIntervalMs = 400;

/** Finds out when a task can no longer be finished. Looking ahead is slow, so each result is kept while it can hold. */
export class StuckWatch {
  readonly #known = new WeakMap<TaskProgress, { readonly outlook: Outlook; readonly untilMs: number }>();

  isStuck(progress: TaskProgress): boolean {
    return !progress.isComplete && this.#known.get(progress)?.outlook === 'stuck';
  }

  /** Whether the student has done the task's steps in vain, and doing them again would work. */
  mustRepeat(progress: TaskProgress): boolean {
    return !progress.isComplete && this.#known.get(progress)?.outlook === 'repeat';
  }

  isDue(progress: TaskProgress, lab: Lab): boolean {
    // A task is known to be solvable when it starts.
    const untilMs = this.#known.get(progress)?.untilMs ?? progress.start.atMs + 1;
    return !progress.isComplete && lab.nowMs >= untilMs;
  }

  acted(progress: TaskProgress): void {
    this.#known.set(progress, { outlook: this.#known.get(progress)?.outlook ?? 'act', untilMs: 0 });
  }

  lookAhead(progress: TaskProgress, lab: Lab): void {
    if (!this.isDue(progress, lab)) return;
    const outlook = outlookOf(progress, lab);
    // Time alone can make the steps fail or work. A longer run takes longer to copy, so it is checked less often.
    const ageMs = lab.nowMs - progress.start.atMs;
    const intervalMs = outlook === 'stuck' ? Math.max(stuckIntervalMs, ageMs) : Math.max(shortestIntervalMs, ageMs / 4);
    this.#known.set(progress, { outlook, untilMs: outlook === 'watch' ? Infinity : lab.nowMs + intervalMs });
  }
}
