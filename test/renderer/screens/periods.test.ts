import { expect, it } from 'vitest';
import { tasksByPeriod } from '../../../renderer/screens/for-me/task-periods.ts';
import { searchChips } from '../../../renderer/screens/frame/search/search-chips.ts';

const friday = '2027-01-08';

it("tasks are grouped by period, and the region's week decides where Sunday belongs", () => {
  const tasks = [null, '2027-01-10', '2027-01-07', '2026-12-31', friday, '2027-01-09'].map((due) => ({ due }));
  const listed = (firstWeekday: number): string[] =>
    tasksByPeriod(tasks, friday, firstWeekday).map(({ task, heading }) => `${heading ?? ''} ${task.due?.slice(5)}`);
  const start = ['overdue 01-07', ' 12-31', 'today 01-08'];
  expect(listed(1)).toEqual([...start, 'thisWeek 01-10', ' 01-09', 'undated undefined']);
  expect(listed(7)).toEqual([...start, 'thisWeek 01-09', 'later 01-10', 'undated undefined']);
  expect(tasksByPeriod([{ due: null }], friday, 1)[0]!.heading).toBeNull();
});

it('a search chip replaces the filter of its kind, and a second click removes it', () => {
  const click = (query: string, id: string): string =>
    searchChips(query, friday, 1).find((chip) => chip.id === id)!.toggled;
  const lastWeek = click('boats after:2020 by:Bo', 'lastWeek');
  expect(lastWeek).toBe('boats by:Bo after:2026-12-28 before:2027-01-04 ');
  expect(click(lastWeek, 'lastWeek')).toBe('boats by:Bo ');
  expect(click('by:"Ana Lee" boats', 'mine')).toBe('boats by:me ');
});
