import { patienceMs, type TaskProgress } from './lesson.ts';
import type { Lab } from '../lab.ts';

/** How a task can still end: by just watching, by following its text, by doing its steps once more, or not at all. */
export type Outlook = 'watch' | 'act' | 'repeat' | 'stuck';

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
  const endsByItself = (): boolean => tryAfter(patienceMs, ({ isComplete }) => isComplete);
  // A student who has done the first steps does only the rest. One menu item can be several actions of one type.
  const actions = progress.task.solution?.(lab.view()) ?? [];
  const stepStarts = actions.flatMap(({ type }, position) => (type === actions[position - 1]?.type ? [] : position));
  const stepsWork = (): boolean =>
    delaysMs.some((delayMs) =>
      stepStarts.some((skipped) => tryAfter(delayMs, (copy, copiedLab) => copy.solve(copiedLab, skipped))),
    );
  if (progress.hasStrayedAt(lab.nowMs)) return 'stuck';
  if (progress.holdsTime || !progress.isFollowedAt(lab, lab.nowMs)) {
    if (stepsWork()) return 'act';
    return endsByItself() ? 'watch' : 'stuck';
  }
  if (endsByItself()) return 'watch';
  return stepsWork() ? 'repeat' : 'stuck';
}
