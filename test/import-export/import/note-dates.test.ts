import { describe, expect, it } from 'vitest';
import { dateChooser, parseDate } from '../../../src/import-export/import/note-dates.ts';

describe('The date of an imported note', () => {
  it.each([
    ['2021-03-14 16:05:00Z', Date.UTC(2021, 2, 14, 16, 5)],
    ['2021-03-14T16:05:07.250+08:00', Date.UTC(2021, 2, 14, 8, 5, 7, 250)],
    ['2021-03-14T16:05', new Date(2021, 2, 14, 16, 5).getTime()],
    ['March 14, 2021 4:05 PM', new Date(2021, 2, 14, 16, 5).getTime()],
    ['Sunday, March 14th 2021, 4:05:00 pm', new Date(2021, 2, 14, 16, 5).getTime()],
    ['2021年3月14日 16:05', new Date(2021, 2, 14, 16, 5).getTime()],
    ['[[2021-03-14]]', new Date(2021, 2, 14, 12).getTime()],
    ['4.3.2021', new Date(2021, 2, 4, 12).getTime()],
    ['3/14/2021', new Date(2021, 2, 14, 12).getTime()],
    ['1615737900', Date.UTC(2021, 2, 14, 16, 5)],
    ['01/02/2024', null],
    ['2021-02-30', null],
    ['version 2', null],
  ])('is read from %s', (written, atMs) => {
    expect(parseDate(written)).toBe(atMs);
  });

  it("is the file's modification time, unless copying gave most files the same time", () => {
    const dayMs = 86_400_000;
    const datesOf = (...days: number[]) => {
      const all = days.map((day) => ({ updatedMs: null, createdMs: 5_000 * dayMs, fileMs: day * dayMs }));
      return all.map(dateChooser(all, 9_000 * dayMs)).map((atMs = 0) => atMs / dayMs);
    };
    expect(datesOf(6_000, 7_000, 8_000)).toEqual([6_000, 7_000, 8_000]);
    expect(datesOf(7_000, 7_000, 8_000)).toEqual([5_000, 5_000, 8_000]);
  });
});
