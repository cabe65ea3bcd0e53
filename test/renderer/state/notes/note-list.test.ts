import { expect, it } from 'vitest';
import { groupNotes, updateNoteList } from '../../../../renderer/state/notes/note-list.ts';
import type { NoteLine } from '../../../../src/api/contract.ts';

const line = (note: string, changedIndex: number): NoteLine => ({
  ...{
    note,
    title: note,
    version: 0,
    preview: '',
    changedIndex,
    changedBy: 'Ana',
    waiting: false,
    draftHolders: null,
    changedByMember: 'ana',
    changedAtMs: 0,
    pinned: false,
  },
});

it('the list of notes shows the last changed note first', () => {
  const list = [line('c', 3), line('b', 2), line('a', 1)];
  const updated = updateNoteList(list, { type: 'changed', notes: [line('d', 4), line('a', 5)], deleted: ['b', 'x'] });
  expect(updated.map(({ note }) => note)).toEqual(['a', 'd', 'c']);
});

const noon = (day: number): number => new Date(2026, 2, day, 12).getTime();
const changedOn = (note: string, day: number): NoteLine => ({ ...line(note, 0), changedAtMs: noon(day) });
const groupsOn14th = (...lines: NoteLine[]): string[] =>
  groupNotes(lines, noon(14), 100).map(({ day, rows }) =>
    [typeof day === 'number' ? new Date(day).getDate() : day, ...rows.map((row) => row.line.note)].join(' '),
  );

it('the day of a note is never later than today, and never before that of the note below', () => {
  const groups = groupsOn14th(
    changedOn('ahead', 20),
    changedOn('behind', 1),
    changedOn('a', 12),
    changedOn('b', 11),
    line('c', 0),
  );
  expect(groups).toEqual(['14 ahead', '12 behind a', '11 b', 'unknown c']);
});

it('an imported note stands at its own date, and changes the day of no other note', () => {
  const notes = [{ ...changedOn('old', 2), changedIndex: 3, dated: true as const }];
  const list = updateNoteList([changedOn('a', 12), changedOn('b', 1)], { type: 'changed', notes, deleted: [] });
  expect(list.map(({ note }) => note)).toEqual(['a', 'old', 'b']);
  expect(groupsOn14th(...notes, changedOn('a', 12))).toEqual(['12 a', '2 old']);
});

it('pinned notes come first, and a waiting change moves only its own note', () => {
  const groups = groupsOn14th(
    changedOn('a', 12),
    { ...changedOn('b', 14), waiting: true },
    { ...changedOn('c', 1), pinned: true },
  );
  expect(groups).toEqual(['pinned c', '14 b', '12 a']);
});
