import { afterEach, expect, it, vi } from 'vitest';
import { addDays, addMonths, dayAt, startOfDay, startOfWeek } from '../../src/api/shared/calendar.ts';

afterEach(() => vi.unstubAllEnvs());

it.each([
  ['Pacific/Kiritimati', '2027-01-09'],
  ['Asia/Kathmandu', '2027-01-08'],
  ['Pacific/Pago_Pago', '2027-01-07'],
])('one moment belongs to the local day in %s', (zone, day) => {
  vi.stubEnv('TZ', zone);
  expect(dayAt(Date.parse('2027-01-08T10:30Z'))).toBe(day);
});

it.each([
  ['Europe/Berlin', '2027-03-28', 23],
  ['Europe/Berlin', '2027-10-31', 25],
  // The clocks skip midnight itself.
  ['America/Santiago', '2027-09-05', 23],
  ['Australia/Lord_Howe', '2027-04-04', 24.5],
])('in %s, %s lasts %d hours, from its first to its last millisecond', (zone, day, hours) => {
  vi.stubEnv('TZ', zone);
  const start = startOfDay(day);
  const end = startOfDay(addDays(day, 1));
  expect((end - start) / 3_600_000).toBe(hours);
  expect([start - 1, start, end - 1, end].map(dayAt)).toEqual([addDays(day, -1), day, day, addDays(day, 1)]);
});

it('days, weeks and months cross the ends of months and years', () => {
  expect([addDays('2027-12-31', 1), addDays('2028-03-01', -1)]).toEqual(['2028-01-01', '2028-02-29']);
  expect([addMonths('2027-01-31', 1), addMonths('2027-01-15', -1)]).toEqual(['2027-02-28', '2026-12-15']);
  expect([1, 6, 7].map((first) => startOfWeek('2027-01-03', first))).toEqual([
    '2026-12-28',
    '2027-01-02',
    '2027-01-03',
  ]);
});
