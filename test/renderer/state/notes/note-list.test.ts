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

it('the note list shows the most recently changed note first', () => {
  const list = [line('c', 3), line('b', 2), line('a', 1)];
  const updated = updateNoteList(list, { type: 'changed', notes: [line('d', 4), line('a', 5)], deleted: ['b', 'x'] });
  expect(updated.map(({ note }) => note)).toEqual(['a', 'd', 'c']);
});

it('the last of several changes to a note wins', () => {
  const updated = updateNoteList(
    [line('c', 3), line('b', 2), line('a', 1)],
    { type: 'changed', notes: [line('a', 4), line('d', 5)], deleted: ['b'] },
    { type: 'changed', notes: [line('a', 6), line('b', 7)], deleted: ['d'] },
  );
  expect(updated.map(({ note, changedIndex }) => `${note}${changedIndex}`)).toEqual(['b7', 'a6', 'c3']);
});

const noon = (day: number): number => new Date(2026, 2, day, 12).getTime();
const changedOn = (note: string, day: number): NoteLine => ({ ...line(note, 0), changedAtMs: noon(day) });
const groupsOn14th = (...lines: NoteLine[]): string[] =>
  groupNotes(lines, noon(14)).map(({ heading, rows }) =>
    [
      heading,
      ...rows.map(({ line, atMs }) => (atMs === 0 ? line.note : `${line.note}:${new Date(atMs).getDate()}`)),
    ].join(' '),
  );

it('offline work that reaches the log late is listed by its own time', () => {
  expect(groupsOn14th(changedOn('late', 3), changedOn('a', 14), changedOn('b', 11), line('c', 0))).toEqual([
    'today a:14',
    'earlier b:11 late:3 c',
  ]);
});

it('a note from a clock that is ahead is listed below the next change, even an uncommitted one', () => {
  const ahead = { ...changedOn('ahead', 14), isClockAhead: true } as const;
  const groups = groupsOn14th(changedOn('a', 12), changedOn('late', 1), ahead, changedOn('b', 11));
  expect(groups).toEqual(['earlier a:12 ahead:12 b:11 late:1']);
  expect(groupsOn14th(ahead, { ...changedOn('own', 13), waiting: true })).toEqual(['earlier own:13 ahead:13']);
  expect(groupsOn14th(ahead, changedOn('a', 12))).toEqual(['today ahead:14', 'earlier a:12']);
});

it("an imported note is listed under its own date, and does not change any other note's day", () => {
  const notes = [{ ...changedOn('old', 2), changedIndex: 3, dated: true as const }];
  const list = updateNoteList([changedOn('a', 12), changedOn('b', 1)], { type: 'changed', notes, deleted: [] });
  expect(list.map(({ note }) => note)).toEqual(['a', 'old', 'b']);
  expect(groupsOn14th(...notes, changedOn('a', 12))).toEqual(['earlier a:12 old:2']);
});

it('pinned notes come first, and a pending change moves only its own note', () => {
  const groups = groupsOn14th(
    changedOn('a', 12),
    { ...changedOn('b', 14), waiting: true },
    { ...changedOn('c', 1), pinned: true },
  );
  expect(groups).toEqual(['pinned c:1', 'today b:14', 'earlier a:12']);
});
