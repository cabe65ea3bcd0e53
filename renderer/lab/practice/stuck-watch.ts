import { outlookOf, type Outlook } from '../../../src/simulation/lab/lessons/outlook.ts';
import type { Lab } from '../../../src/simulation/lab/lab.ts';
import type { TaskProgress } from '../../../src/simulation/lab/lessons/lesson.ts';

/** About a second of playback. */
const shortestIntervalMs = 40;

/** Finds out when a task can no longer be finished. Looking ahead is slow, so each result is kept while it can hold. */
export class StuckWatch {
  private readonly known = new WeakMap<TaskProgress, { readonly outlook: Outlook; readonly untilMs: number }>();

  isStuck(progress: TaskProgress): boolean {
    return !progress.isComplete && this.known.get(progress)?.outlook === 'stuck';
  }

  isDue(progress: TaskProgress, lab: Lab): boolean {
    // A task is known to be solvable when it starts.
    const untilMs = this.known.get(progress)?.untilMs ?? progress.start.atMs + 1;
    return !progress.isComplete && lab.nowMs >= untilMs;
  }

  acted(progress: TaskProgress): void {
    this.known.set(progress, { outlook: this.known.get(progress)?.outlook ?? 'act', untilMs: 0 });
  }

  lookAhead(progress: TaskProgress, lab: Lab): void {
    if (!this.isDue(progress, lab)) return;
    const outlook = outlookOf(progress, lab);
    // Time alone can only make it too late to act. A longer run takes longer to copy, so it is checked less often.
    const intervalMs = Math.max(shortestIntervalMs, (lab.nowMs - progress.start.atMs) / 4);
    this.known.set(progress, { outlook, untilMs: outlook === 'act' ? lab.nowMs + intervalMs : Infinity });
  }
}
