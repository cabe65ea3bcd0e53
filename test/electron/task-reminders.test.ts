import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { reminderIntervalMs, TaskReminders } from '../../electron/background/task-reminders.ts';
import type { GroupFolder, GroupLine } from '../../src/api/shell/groups.ts';

interface Task {
  readonly folder: GroupFolder;
  readonly note: string;
  readonly task: string;
  readonly due: string;
  readonly mine: boolean;
}

const folders = ['member', 'member-private'] as const;
let directory: string;
let tasks: Task[];
let notifications: number[];

const task = (name: string, due: string, more: Partial<Task> = {}): Task => ({
  folder: 'member',
  note: 'plan',
  task: name,
  due,
  mine: true,
  ...more,
});

function startApp(): void {
  vi.clearAllTimers();
  const memberOf = (folder: GroupFolder) => ({
    call(_method: string, params: unknown) {
      const { mine, due } = params as Pick<Task, 'mine' | 'due'>;
      const found = tasks.filter((each) => each.folder === folder && each.due === due && (each.mine || !mine));
      return Promise.resolve({ jsonrpc: '2.0', id: 1, result: { tasks: found } } as const);
    },
  });
  new TaskReminders({
    file: join(directory, 'reminders.json'),
    groups: {
      list: { lines: folders.map((folder) => ({ folder, state: 'open' }) as GroupLine) },
      running: new Map(folders.map((folder) => [folder, memberOf(folder)])),
    },
    isWanted: () => true,
    notify: (count) => notifications.push(count),
  }).start();
}

/** Jumps to a local time, as after sleep, and returns the notifications of the next few minutes. */
async function wakeAt(time: string): Promise<number[]> {
  notifications = [];
  vi.setSystemTime(new Date(time));
  await vi.advanceTimersByTimeAsync(3 * reminderIntervalMs);
  return notifications;
}

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'raftpad-reminders-'));
  vi.useFakeTimers();
  vi.stubEnv('TZ', 'Europe/Berlin');
  startApp();
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
  rmSync(directory, { recursive: true });
});

it("the day's tasks in all groups make one notification, from the morning on and also after sleep", async () => {
  // The clocks go forward on this day.
  const day = '2027-03-28';
  tasks = [
    task('seals', day),
    task('pump', day),
    task('dentist', day, { folder: 'member-private', note: 'diary', mine: false }),
  ];
  tasks.push(task('for Bo', day, { mine: false }), task('imported', '2020-01-01'), task('later', '2027-03-29'));
  expect(await wakeAt('2027-03-27T23:59')).toEqual([]);
  expect(await wakeAt('2027-03-28T07:50')).toEqual([]);
  expect(await wakeAt('2027-03-28T08:00')).toEqual([3]);
  expect(await wakeAt('2027-03-28T23:59')).toEqual([]);
  expect(await wakeAt('2027-03-29T15:00')).toEqual([1]);
});

it('restarting, rewording and reopening repeat nothing, but a task that arrives later notifies', async () => {
  const day = '2027-01-08';
  tasks = [task('seals', day), task('pump', day)];
  expect(await wakeAt(`${day}T09:00`)).toEqual([2]);
  startApp();
  expect(await wakeAt(`${day}T10:00`)).toEqual([]);
  tasks = [task('new seals', day)];
  expect(await wakeAt(`${day}T11:00`)).toEqual([]);
  tasks.push(task('pump', day));
  expect(await wakeAt(`${day}T12:00`)).toEqual([]);
  tasks.push(task('rope', day));
  expect(await wakeAt(`${day}T13:00`)).toEqual([3]);
  tasks = [];
  expect(await wakeAt(`${day}T14:00`)).toEqual([]);
  tasks = [task('map', day)];
  expect(await wakeAt(`${day}T15:00`)).toEqual([1]);
});

it('flying west over the date line does not repeat a day', async () => {
  tasks = [task('seals', '2027-01-08'), task('pump', '2027-01-09')];
  vi.stubEnv('TZ', 'Pacific/Auckland');
  expect([await wakeAt('2027-01-08T09:00'), await wakeAt('2027-01-09T09:00')]).toEqual([[1], [1]]);
  vi.stubEnv('TZ', 'Pacific/Honolulu');
  expect([await wakeAt('2027-01-08T18:00'), await wakeAt('2027-01-09T09:00')]).toEqual([[], []]);
});
