import { expect, it } from 'vitest';
import { dueDateOf } from '../../src/markdown/agenda/due-date.ts';
import { dayOfTitle } from '../../src/markdown/agenda/written-dates.ts';

it.each([
  'Pay by 20 Jan 2027.',
  'Pay on the 20th of January, 2027',
  'Pay (January 20th 2027)',
  'Pay Jan. 20, 2027',
  'Pay @January 20, 2027',
  'Pay 20-JAN-2027',
  'Pay 20.1.2027',
  'Pay 1/20/2027',
  'Pay 2027/1/20',
  '在2027年1月20日前付款',
  '2027 年 01 月 20 号付款',
  '二〇二七年一月二十日付款',
  'Pay ➕ 2 Jan 2027 📅 20 Jan 2027',
  'Check the minutes of 2 Jan 2027 by 2027-01-20',
])('“%s” is due on 20 January 2027', (task) => {
  expect(dueDateOf(task)).toBe('2027-01-20');
});

it.each([
  'Pay tomorrow',
  'Pay 20 Jan',
  '1月20日付款',
  'Pay 3/4/2027',
  'Pay 20/1/27',
  'Pay 30 Feb 2027',
  'Pay 13/13/2027',
  'Install 2027.1.2',
  'Call Jan 20 1400',
  '@May 5 2027',
  'Order part 4711-1-2',
  'Pay invoice 1042/3/7',
  'Read [[20 Jan 2027]] and `20 Jan 2027`',
  'Open https://example.org/2027/01/20',
  'Send 20 maybe 2027',
])('“%s” has no date', (task) => {
  expect(dueDateOf(task)).toBeNull();
});

it('a title names a day only if it says nothing else', () => {
  const journals = [
    'Jan 20th, 2027',
    '2027_01_20',
    '20270120',
    'Wed, 20-01-2027',
    '2027-01-20-Wednesday',
    '2027年1月20日 周三',
  ];
  expect(new Set(journals.map(dayOfTitle))).toEqual(new Set(['2027-01-20']));
  expect(
    [
      'Minutes 2027-01-20',
      '2027-01-20 (imported)',
      '2027-02-30',
      '2027-01',
      '2027-01-20 Monitor',
      '2027-01-20 Wedding',
    ].map(dayOfTitle),
  ).toEqual(Array(6).fill(null));
});
