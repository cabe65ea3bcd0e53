import { expect, it } from 'vitest';
import { BackupSeries } from '../../../src/import-export/shared/backup-series.ts';

const group = { id: 'a'.repeat(32), name: 'Café: team' };
const series = new BackupSeries('Ana', group);
/** Day 1 is Monday, 1 March 2027. */
const noon = (day: number): number => new Date(2027, 2, day, 12).getTime();
const namesOn = (...days: number[]): string[] => days.map((day) => series.nameAt(noon(day)));

it('a backup is named after its group and the local date', () => {
  expect(series.nameAt(new Date(2027, 2, 14, 23, 59).getTime())).toMatch(
    /^Café team 2027-03-14 \(auto \w{8}\)\.raftpad$/,
  );
});

it('daily backups are thinned to the last three, and the last of each of five weeks', () => {
  let names: string[] = [];
  for (let day = 1; day <= 60; day += 1) {
    names.push(...namesOn(day));
    const expired = series.expired(names, noon(day));
    names = names.filter((name) => !expired.includes(name));
  }
  expect(names).toEqual(namesOn(35, 42, 49, 56, 58, 59, 60));
});

it('the last three are kept however old they are, and files from the future do not count among them', () => {
  expect(series.expired(namesOn(1, 2, 3, 400), noon(400))).toEqual(namesOn(1));
  expect(series.expired(namesOn(1, 2, 3, 400, 401, 402), noon(3))).toEqual([]);
});

it('a backup in the wrong year costs one daily and one weekly backup', () => {
  const kept = namesOn(35, 42, 49, 56, 58, 59, 60);
  expect(series.expired([...kept, ...namesOn(425)], noon(425))).toEqual(namesOn(35, 58));
});

it('several backups of one day count as one, and expire together', () => {
  const [first, third] = [1, 3].map((day) => series.nameAt(noon(day), 2)) as [string, string];
  const names = [first, ...namesOn(1, 2, 3), third];
  expect([1, 2, 4].map((day) => series.filesAt(names, noon(day)).map(({ number }) => number))).toEqual([
    [1, 2],
    [1],
    [],
  ]);
  expect(series.expired(names, noon(3))).toEqual([]);
  expect(series.expired([...names, ...namesOn(4)], noon(4))).toEqual([first, ...namesOn(1)]);
});

it('only the files of this laptop and group expire, and not once they are renamed', () => {
  const [old] = namesOn(1) as [string];
  const others = [
    new BackupSeries('Bo', group).nameAt(noon(1)),
    new BackupSeries('Ana', { ...group, id: 'b'.repeat(32) }).nameAt(noon(1)),
    'Café team 2027-03-01.raftpad',
    `Keep ${old}`,
    old.replace('.raftpad', ' kept.raftpad'),
  ];
  const decomposed = old.normalize('NFD');
  expect(series.expired([...others, decomposed, ...namesOn(72, 79, 86, 93, 100)], noon(100))).toEqual([decomposed]);
});
