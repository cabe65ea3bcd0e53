import { afterEach, expect, it, vi } from 'vitest';
import { keptOf } from '../../../src/import-export/automatic-backups/retention.ts';
import {
  dateOf,
  storedFile,
  storedFilesIn,
  chainedFilesIn,
  localDay,
  type DatedFile,
} from '../../../src/lifecycle/backup-format/backup-layout.ts';

afterEach(() => vi.unstubAllEnvs());

/** Day 1 is Monday, 1 March 2027. */
const dayNumber = (day: number): number => Date.UTC(2027, 2, day) / 864e5;
/** One file on each of these days, in the order of writing. */
const writtenOn = (...days: number[]): DatedFile[] =>
  days.map((day, counter) => storedFile(dayNumber(day), counter)).reverse();
const keptDays = (files: DatedFile[]): number[] =>
  keptOf(files)
    .kept.map(({ day }) => day - dayNumber(0))
    .reverse();

it.each([
  ['Asia/Shanghai', '2027-03-13T16:30Z', '2027-03-14'],
  ['Asia/Shanghai', '2027-03-14T15:30Z', '2027-03-14'],
  ['America/Los_Angeles', '2027-01-15T07:30Z', '2027-01-14'],
  ['America/Los_Angeles', '2027-01-14T08:30Z', '2027-01-14'],
])('in %s, a backup at %s has the local date %s', (zone, time, date) => {
  vi.stubEnv('TZ', zone);
  expect(dateOf(localDay(Date.parse(time)))).toBe(date);
});

it('daily backups are thinned to the last three, and the last of each of five weeks', () => {
  let files: DatedFile[] = [];
  for (let day = 1; day <= 60; day += 1) files = keptOf([storedFile(dayNumber(day), day), ...files]).kept;
  expect(keptDays(files)).toEqual([35, 42, 49, 56, 58, 59, 60]);
});

it('nothing expires by age, and attachments wait until five weeks are present', () => {
  expect(keptDays(writtenOn(1, 2, 3, 400))).toEqual([2, 3, 400]);
  expect([writtenOn(1, 8, 15, 400), writtenOn(1, 8, 15, 22, 400)].map((files) => keptOf(files).hasAllWeeks)).toEqual([
    false,
    true,
  ]);
});

it('a backup in the wrong year costs one daily and one weekly backup, and then expires like any other', () => {
  const before = [35, 42, 49, 56, 58, 59, 60];
  expect(keptDays(writtenOn(...before, 425))).toEqual([42, 49, 56, 59, 60, 425]);
  expect(keptDays(writtenOn(...before, 425, 64, 71, 78, 85, 92))).toEqual([64, 71, 78, 85, 92]);
});

it('a day keeps its first file, its last two and their bases, however many conflicted copies there are', () => {
  const bases = [undefined, 0, undefined, 2, 2, undefined, 5];
  const names = bases.map((base, counter) => storedFile(dayNumber(1), counter, base).name);
  const copy = names[6]!.replace('.raftpad', ' (conflicted copy).raftpad');
  expect(keptOf(storedFilesIn(names.slice(0, 6))).kept).toMatchObject([5, 4, 2, 0].map((counter) => ({ counter })));
  expect(keptOf(storedFilesIn([copy, ...names])).kept.map(({ name }) => name)).toEqual([
    names[6],
    copy,
    names[5],
    names[0],
  ]);
});

it('the files of one day from release 0.10 stay and expire together', () => {
  const names = ['2027-03-01', '2027-03-01_2', '2027-03-01_3', '2027-03-01_4'].map(
    (date) => `Camp ${date} (auto 5f0c91ab).raftpad`,
  );
  const earlier = chainedFilesIn(names);
  expect(keptOf([...writtenOn(2, 3), ...earlier]).kept).toEqual(expect.arrayContaining(earlier));
  expect(keptDays([...writtenOn(2, 3, 4), ...earlier])).toEqual([2, 3, 4]);
});

it('only the names that Raftpad writes count as backups, including online-only ones', () => {
  const { name } = storedFile(dayNumber(1), 1.8e12);
  const others = [
    `._${name}`,
    '2027-03-01 trip.raftpad',
    '2027-13-45 mf3k2a1c.raftpad',
    name.replace('raftpad', 'txt'),
  ];
  expect(storedFilesIn([...others, `.${name}.icloud`])).toMatchObject([{ name: `.${name}.icloud`, counter: 1.8e12 }]);
});
