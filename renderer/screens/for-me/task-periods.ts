import { addDays, startOfWeek, type Day } from '../../../src/api/shared/calendar.ts';

const periods = ['overdue', 'today', 'thisWeek', 'later', 'undated'] as const;
type TaskPeriod = (typeof periods)[number];

export interface TaskInPeriod<Task> {
  readonly task: Task;
  /** Set for the first task of each period, unless no task has a date. */
  readonly heading: TaskPeriod | null;
}

/** Groups tasks by when they are due, and keeps their order within each period. */
export function tasksByPeriod<Task extends { readonly due: Day | null }>(
  tasks: readonly Task[],
  today: Day,
  firstWeekday: number,
): TaskInPeriod<Task>[] {
  const nextWeek = addDays(startOfWeek(today, firstWeekday), 7);
  const periodOf = ({ due }: Task): TaskPeriod => {
    if (due === null) return 'undated';
    if (due <= today) return due === today ? 'today' : 'overdue';
    return due < nextWeek ? 'thisWeek' : 'later';
  };
  const hasDates = tasks.some(({ due }) => due !== null);
  return periods.flatMap((period) =>
    tasks
      .filter((task) => periodOf(task) === period)
      .map((task, index) => ({ task, heading: hasDates && index === 0 ? period : null })),
  );
}
