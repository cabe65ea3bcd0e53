import { expect, it } from 'vitest';
import { paperFor, regionalFormats } from '../../src/api/shared/region.ts';

it.each([
  ['de-DE', 'en', '8 Jan 2027, 14:30', 1, 'A4'],
  ['de_DE.UTF-8@euro', 'en', '8 Jan 2027, 14:30', 1, 'A4'],
  ['en-US@rg=dezzzz', 'en', '8 Jan 2027, 14:30', 1, 'A4'],
  ['pt-BR', 'en', '8 Jan 2027, 14:30', 7, 'A4'],
  ['en-BR', 'en', '8 Jan 2027, 14:30', 7, 'A4'],
  ['ja-JP', 'en', 'Jan 8, 2027, 14:30', 7, 'A4'],
  ['en-US', 'en', 'Jan 8, 2027, 2:30 PM', 7, 'Letter'],
  ['en-US', 'zh-CN', '2027年1月8日 下午2:30', 7, 'Letter'],
  ['zh-Hans-CN', 'zh-CN', '2027年1月8日 14:30', 1, 'A4'],
  ['C', 'zh-CN', '2027年1月8日 14:30', 1, 'A4'],
  ['', 'en', 'Jan 8, 2027, 2:30 PM', 7, 'A4'],
])('a laptop set to “%s” shows %s times as %s', (system, language, shown, weekday, paper) => {
  const { locale, clock, firstWeekday } = regionalFormats(system, language);
  const time = new Date(2027, 0, 8, 14, 30).toLocaleString(locale, {
    year: 'numeric',
    month: 'short',
    day: 'numeric',
    ...clock,
  });
  expect([time.replace(/\s/g, ' '), firstWeekday, paperFor(system)]).toEqual([shown, weekday, paper]);
});
