import { createSubscriber } from 'svelte/reactivity';
import { on } from 'svelte/events';
import { lessons } from '../../../src/simulation/lab/lessons/lessons.ts';
import { remember, remembered, rememberedInTab, rememberInTab } from '../../ui/window-memory.ts';
import type { TaskState } from './session.ts';

const passedKey = 'lab.passed';
const placeKey = 'lab.task';

export type CoursePlace = Pick<TaskState, 'lesson' | 'task'>;

/** The student's own completed lessons and current task. Other tabs may add to the stored progress at any time. */
export class CourseProgress {
  /** Also kept here, in case the browser stores nothing. */
  #passedHere = $state.raw<readonly string[]>([]);
  readonly #followOtherTabs = createSubscriber((update) => on(window, 'storage', update));

  get passed(): readonly string[] {
    this.#followOtherTabs();
    const stored = remembered(passedKey);
    const ids = Array.isArray(stored) ? stored.filter((id): id is string => typeof id === 'string') : [];
    return [...ids, ...this.#passedHere.filter((id) => !ids.includes(id))];
  }

  get placeInTab(): CoursePlace | null {
    return placeFrom(rememberedInTab(placeKey));
  }

  /** Where to continue: this tab's task, else any tab's latest task in an open lesson, else the first open lesson. */
  get place(): CoursePlace | null {
    const open = lessons.map(({ id }) => id).filter((id) => !this.passed.includes(id));
    const latest = placeFrom(remembered(placeKey));
    const [lesson] = open;
    const inOpenLesson = latest !== null && open.includes(latest.lesson) ? latest : null;
    return this.placeInTab ?? inOpenLesson ?? (lesson === undefined ? null : { lesson, task: 0 });
  }

  record({ lesson, task, done, isBorrowed }: TaskState): void {
    if (isBorrowed) return;
    remember(placeKey, { lesson, task });
    rememberInTab(placeKey, { lesson, task });
    const tasks = lessons.find(({ id }) => id === lesson)?.tasks ?? [];
    if (task !== tasks.length - 1 || done !== tasks.at(-1)?.statements.length) return;
    const { passed } = this;
    this.#passedHere = passed.includes(lesson) ? passed : [...passed, lesson];
    remember(passedKey, this.#passedHere);
  }
}

/** Returns null if the value is damaged, or names a task that this release does not have. */
function placeFrom(value: unknown): CoursePlace | null {
  if (typeof value !== 'object' || value === null || !('lesson' in value && 'task' in value)) return null;
  const lesson = lessons.find(({ id }) => id === value.lesson);
  const { task } = value;
  return typeof task === 'number' && lesson?.tasks[task] !== undefined ? { lesson: lesson.id, task } : null;
}
