import { afterEach, expect, it, vi } from 'vitest';
import {
  daysAtEnd,
  daysBeginningWith,
  daysNearEnd,
  isWorthConverting,
  type DayReader,
} from '../../../renderer/editor/dates/typed-days.ts';

afterEach(() => vi.unstubAllEnvs());

const at = (time: string, isDayFirst = true): DayReader => ({ now: new Date(time), language: 'en', isDayFirst });
const days = (typed: string, reader: DayReader): string[] => daysBeginningWith(typed, reader).map(({ day }) => day);
const wednesday = '2027-01-06T12:00';

it.each([
  ['tom', ['2027-01-07']],
  ['Friday', ['2027-01-08']],
  ['mon', ['2027-01-11']],
  ['in 2 weeks', ['2027-01-20']],
  ['Jan 20', ['2027-01-20']],
  ['2 Jan', ['2027-01-02', '2028-01-02']],
  ['2 Nov', ['2027-11-02']],
  ['3/4', ['2027-04-03', '2027-03-04']],
  ['明', ['2027-01-07']],
  ['下周五', ['2027-01-15']],
  ['下下周日', ['2027-01-24']],
  ['1月20号', ['2027-01-20']],
  ['May', []],
  ['Friday 5pm', []],
  ['tomorrow we', []],
])('on Wednesday 6 January, @%s offers %j', (typed, offered) => {
  expect(days(typed, at(wednesday))).toEqual(offered);
});

it("the region's reading of an ambiguous date comes first", () => {
  expect(days('3/4/2027', at(wednesday, false))).toEqual(['2027-03-04', '2027-04-03']);
});

it('29 February is not offered for a year that lacks it', () => {
  expect(days('29 Feb', at('2027-03-05T12:00'))).toEqual(['2028-02-29']);
});

it('a Chinese week ends on Sunday', () => {
  expect(['下周一', '下周五', '本周五'].flatMap((typed) => days(typed, at('2027-01-10T12:00')))).toEqual([
    '2027-01-11',
    '2027-01-15',
    '2027-01-08',
  ]);
});

it.each([
  ['Pacific/Kiritimati', '2027-01-08T00:00:01', '2027-01-09'],
  ['Pacific/Pago_Pago', '2027-01-08T23:59:59', '2027-01-09'],
  ['Europe/Berlin', '2027-03-27T23:30', '2027-03-28'],
  ['Europe/Berlin', '2027-10-31T00:30', '2027-11-01'],
  ['America/Santiago', '2027-09-04T00:30', '2027-09-05'],
])('in %s at %s, tomorrow is %s', (zone, time, tomorrow) => {
  vi.stubEnv('TZ', zone);
  expect(['tomorrow', 'in 1 day', '明天'].flatMap((typed) => days(typed, at(time)))).toEqual(Array(3).fill(tomorrow));
});

it.each([
  ['Order seals by next Friday', 'next Friday'],
  ['Call on Friday', 'Friday'],
  ['Pay 20 Jan', '20 Jan'],
  ['交报告下周五', '下周五'],
  ['交报告下下周五', '下下周五'],
  ['Enjoy the sun', undefined],
  ['Ask May', undefined],
  ['Read #today', undefined],
  ['Call tomorrow morning at 5', undefined],
])('the day at the end of “%s” is %s', (text, phrase) => {
  expect(daysAtEnd(text, at(wednesday))[0]?.name).toBe(phrase);
});

it.each([
  ['Gas tomorrow.', 'tomorrow', '.'],
  ['Solar tomorrow at 3pm', 'tomorrow', ' at 3pm'],
  ['明天买菜', '明天', '买菜'],
  ['请在下周五之前交报告', '下周五', '之前交报告'],
  ['周五下午开会', '周五', '下午开会'],
  ['明天下午', '明天', '下午'],
  ['今天下午的会改到周五再开', '周五', '再开'],
  ['下午开会', undefined, ''],
  ['Ask tomorrow whether', undefined, ''],
])('in “%s”, the offer for %s outlasts “%s”', (text, phrase, tail) => {
  const { days: found, to } = daysNearEnd(text, at(wednesday));
  expect([found[0]?.name, text.slice(to)]).toEqual([phrase, tail]);
});

it.each([
  ['Pay', 'tomorrow', true],
  ['Read [[2027-01-05]]', 'tomorrow', true],
  ['Check the minutes of 2 March 2026 by', 'tomorrow', true],
  ['Maps 2027-01-15, moved to', 'tomorrow', false],
  ['Pay', '7 Jan 2027', false],
])('after “%s”, converting “%s” changes the due date: %s', (before, name, changes) => {
  expect(isWorthConverting({ name, day: '2027-01-07' }, before)).toBe(changes);
});
