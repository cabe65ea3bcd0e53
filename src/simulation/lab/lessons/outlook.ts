import { patienceMs, type TaskProgress } from './lesson.ts';
import type { Lab } from '../lab.ts';

/**
 * How a task can still end: by just watching, by following its text, or not at all. Doing its steps a second time does
 * not count, because the text does not ask for that.
 */
export type Outlook = 'watch' | 'act' | 'stuck';

/** A solution may fail only for the moment: while a heartbeat is in flight, or during an election. */
const delaysMs = [0, 20, 400];

/** Plays the possible futures of a task in copies of the lab. */
export function outlookOf(progress: TaskProgress, lab: Lab): Outlook {
  const tryAfter = (delayMs: number, finish: (copy: TaskProgress, copiedLab: Lab) => boolean): boolean => {
    const copiedLab = lab.rewound(lab.nowMs);
    const copy = progress.rewound(copiedLab);
    copy?.run(copiedLab, copiedLab.nowMs + delayMs);
    return copy !== null && finish(copy, copiedLab);
  };
  const hasStepsLeft = progress.holdsTime || !progress.isFollowedAt(lab, lab.nowMs);
  if (hasStepsLeft && delaysMs.some((delayMs) => tryAfter(delayMs, (copy, copiedLab) => copy.solve(copiedLab))))
    return 'act';
  return tryAfter(patienceMs, ({ isComplete }) => isComplete) ? 'watch' : 'stuck';
}
