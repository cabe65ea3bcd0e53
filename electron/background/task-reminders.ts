import { z } from 'zod';
import type { Results } from '../../src/api/contract.ts';
import { addDays, dayAt, type Day } from '../../src/api/shared/calendar.ts';
import { privateFolder, type GroupFolder, type GroupList } from '../../src/api/shell/groups.ts';
import { logger } from '../../src/system/logger.ts';
import { readJsonFile, writeJsonFile } from '../json-file.ts';
import type { MemberProcess } from '../member/member-process.ts';

export interface TaskRemindersOptions {
  readonly file: string;
  readonly groups: {
    readonly list: Pick<GroupList, 'lines'>;
    readonly running: ReadonlyMap<GroupFolder, Pick<MemberProcess, 'call'>>;
  };
  readonly isWanted: () => boolean;
  /** Receives the number of open tasks that are due today, in all groups. */
  readonly notify: (tasks: number) => void;
}

/** A timer for the morning itself would be misled by sleep, travel and corrections of the clock. */
export const reminderIntervalMs = 60_000;
const firstHour = 8;
/** A member that hangs must not hold up the reminders of other groups. */
const answerLimitMs = 30_000;

/** The IDs of the tasks that were due at any check, and of those that still were at the last one. */
const knownTasks = z.object({ seen: z.array(z.string()), open: z.array(z.string()) });
/** By day, and then by note. It contains no text. */
const savedReminders = z.record(z.string(), z.record(z.string(), knownTasks));

type DayReminders = Record<string, z.output<typeof knownTasks>>;
type DueTask = Pick<Results['tasks.list']['tasks'][number], 'note' | 'task'>;

/** Notifies the user once of each task on its day, from the morning on. */
export class TaskReminders {
  readonly #options: TaskRemindersOptions;
  #saved: Record<Day, DayReminders> | null = null;

  constructor(options: TaskRemindersOptions) {
    this.#options = options;
  }

  start(): void {
    setInterval(() => void this.#check(), reminderIntervalMs).unref();
  }

  async #check(): Promise<void> {
    const { groups, isWanted, notify } = this.#options;
    const now = new Date();
    if (now.getHours() < firstHour || !isWanted()) return;
    const today = dayAt(now.getTime());
    const open = groups.list.lines.filter(({ state }) => state === 'open');
    const due = (await Promise.all(open.map(({ folder }) => this.#dueIn(folder, today)))).flat();
    // The laptop may have slept while it waited.
    if (today !== dayAt(Date.now())) return;
    const before = this.#load()[today] ?? {};
    const { after, hasNews } = withTasks(before, due);
    if (JSON.stringify(after) !== JSON.stringify(before)) this.#save(today, after);
    if (hasNews) notify(due.length);
  }

  /** In private notes, every task is the user's own. */
  async #dueIn(folder: GroupFolder, due: Day): Promise<readonly DueTask[]> {
    const asking = this.#options.groups.running
      .get(folder)
      ?.call('tasks.list', { mine: folder !== privateFolder, due });
    const tooLate = new Promise<null>((resolve) => setTimeout(() => resolve(null), answerLimitMs).unref());
    const response = (await Promise.race([asking, tooLate])) ?? null;
    // The member is built from the same contract.
    return response !== null && 'result' in response ? (response.result as Results['tasks.list']).tasks : [];
  }

  #load(): Record<Day, DayReminders> {
    if (this.#saved !== null) return this.#saved;
    const found = readJsonFile(this.#options.file, savedReminders);
    return (this.#saved = found.type === 'read' ? found.value : {});
  }

  /** Keeps yesterday too, because flying west can bring it back. */
  #save(today: Day, reminders: DayReminders): void {
    const recent = Object.entries(this.#load()).filter(([day]) => day >= addDays(today, -1));
    this.#saved = { ...Object.fromEntries(recent), [today]: reminders };
    try {
      writeJsonFile(this.#options.file, this.#saved);
    } catch (error) {
      logger.warn(`Today's reminders may be repeated after a restart. ${String(error)}`);
    }
  }
}

/** Rewording a task changes its ID, so an unknown task is no news if it takes the place of another in its note. */
function withTasks(before: DayReminders, due: readonly DueTask[]): { after: DayReminders; hasNews: boolean } {
  const after: DayReminders = {};
  for (const [note, { seen }] of Object.entries(before)) after[note] = { seen, open: [] };
  let hasNews = false;
  for (const [note, tasks] of Map.groupBy(due, (task) => task.note)) {
    const { seen, open } = before[note] ?? { seen: [], open: [] };
    const ids = tasks.map(({ task }) => task);
    const unknown = ids.filter((id) => !seen.includes(id));
    hasNews ||= unknown.length > open.filter((id) => !ids.includes(id)).length;
    after[note] = { seen: [...seen, ...unknown], open: ids };
  }
  return { after, hasNews };
}
