/** Understands days as people type them, in English and Chinese. `chrono-node` is large, so load this file on demand. */
import { casual, GB } from 'chrono-node/en';
import { casual as chinese } from 'chrono-node/zh/hans';
import { addDays, addMonths, dayAt, startOfWeek, type Day } from '../../../src/api/shared/calendar.ts';
import type { Language } from '../../../src/api/shell/languages.ts';
import { dueDateOf } from '../../../src/markdown/agenda/due-date.ts';
import { dayOfTitle } from '../../../src/markdown/agenda/written-dates.ts';

export interface DayReader {
  readonly now: Date;
  readonly language: Language;
  /** Decides which reading of `3/4` comes first. */
  readonly isDayFirst: boolean;
}

export interface NamedDay {
  readonly name: string;
  readonly day: Day;
}

const weekdays = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
const chineseWeekdays = '一二三四五六日';
const inChinese = (prefix: string): string[] => Array.from(chineseWeekdays, (number) => prefix + number);

/** The first three are offered before anything is typed. */
const dayNames: Readonly<Record<Language, readonly string[]>> = {
  en: [
    'Today',
    'Tomorrow',
    'Next Monday',
    ...weekdays,
    'Yesterday',
    'Next week',
    ...weekdays.map((day) => `Next ${day}`),
  ],
  'zh-CN': ['今天', '明天', '下周一', '后天', '昨天', ...inChinese('周'), ...inChinese('下周'), ...inChinese('星期')],
};
const maxNames = 8;

/** Returns the days that the text after an `@` names, or begins to name. */
export function daysBeginningWith(typed: string, reader: DayReader): NamedDay[] {
  const begun = typed.toLowerCase();
  const names = begun === '' ? dayNames[reader.language].slice(0, 3) : [...new Set(Object.values(dayNames).flat())];
  const completed = names.filter((name) => name.toLowerCase().startsWith(begun)).slice(0, maxNames);
  return (completed.length > 0 ? completed : [typed]).flatMap((name) =>
    readingsOf(name, reader).map((day) => ({ name, day })),
  );
}

/** These are more often something else. */
const ordinaryWord = /^(?:now|sat|sun|wed|mon|weekend|weekday)$|^(?:on|at|for|within)\s/i;
const longestPhrase = 24;

/** Returns the longest phrase at the end of `text` that names a day, with each of its readings. */
export function daysAtEnd(text: string, reader: DayReader): NamedDay[] {
  const starts = text.matchAll(/(?<![\w/.:#@＠-])\w|[今明后大昨前上下这本周星礼一二两三四五六七八九十]/g);
  for (const { index } of starts) {
    const name = text.slice(index);
    const days = name.length > longestPhrase || ordinaryWord.test(name) ? [] : readingsOf(name, reader);
    if (days.length > 0) return days.map((day) => ({ name, day }));
  }
  return [];
}

/** What can follow a day without ending the offer to convert it. */
const englishTail = /(?:[.,;]? ?| at(?: [\d:.]* ?[ap]?m?)?)$/i;
/** An input method commits a whole clause at once, with the day near its start. */
const chineseClause = /[\p{sc=Han}\d]{1,24}[，。]?$/u;

/** `chrono-node` takes these for today, or as part of the day before them. */
const timeOfDay = /[上下中]午|[早晚]上|[早凌]晨|傍晚|午夜|夜里/;

/** Like `daysAtEnd`, but also looks past a few more characters. Returns where the phrase ends, too. */
export function daysNearEnd(text: string, reader: DayReader): { days: NamedDay[]; to: number } {
  const ends = [text.length, text.search(englishTail), endOfChineseDay(text, reader.now) ?? text.length];
  for (const to of new Set(ends)) {
    const days = daysAtEnd(text.slice(0, to), reader);
    if (days.length > 0) return { days, to };
  }
  return { days: [], to: text.length };
}

/** False if the phrase already counts as a date, or if a date in the words `before` it would outrank it in a task. */
export function isWorthConverting({ name, day }: NamedDay, before: string): boolean {
  return dayOfTitle(name) === null && dueDateOf(`${before} ${day}`) === day;
}

/** Returns where the last day in a closing Chinese clause ends, such as after 周五 in `改到周五下午`. */
function endOfChineseDay(text: string, now: Date): number | null {
  const clause = chineseClause.exec(text);
  if (clause === null) return null;
  // Every time of day has two characters, so masking them keeps the positions.
  const last = chinese.parse(clause[0].split(timeOfDay).join('××'), now).at(-1);
  return last === undefined ? null : clause.index + last.index + last.text.length;
}

/** A date without a year that is at most this many days ago may be meant as it is, rather than for next year. */
const recentDays = 31;

/** Returns the days that a whole phrase can mean. A month is no day, and a time would be lost. */
function readingsOf(phrase: string, { now, isDayFirst }: DayReader): Day[] {
  const certain = dayOfTitle(phrase) ?? dayOfChineseWeek(phrase, dayAt(now.getTime()));
  if (certain !== null) return [certain];
  if (timeOfDay.test(phrase)) return [];
  // Just after midnight, `chrono-node` would take 明天 for today.
  const noon = new Date(new Date(now).setHours(12, 0, 0, 0));
  const parsers = isDayFirst ? [GB, casual, chinese] : [casual, GB, chinese];
  const days = parsers
    .flatMap((parser) => parser.parse(phrase, noon, { forwardDate: true }))
    .filter(({ text, start, end }) => text === phrase && !end && !start.isCertain('hour'))
    .filter(({ start }) => start.isCertain('day') || start.isCertain('weekday'))
    .flatMap(({ start }) => {
      const day = dayAt(start.date().getTime());
      const lacksYear = start.isCertain('month') && !start.isCertain('year');
      return lacksYear && hasJustPassed(day, dayAt(now.getTime())) ? [addMonths(day, -12), day] : day;
    });
  return [...new Set(days)];
}

/** Whether an upcoming date also fell a few days ago, as `2 Jan` did on 6 January. */
function hasJustPassed(day: Day, today: Day): boolean {
  const yearBefore = addMonths(day, -12);
  // 29 February did not.
  return addMonths(yearBefore, 12) === day && yearBefore >= addDays(today, -recentDays);
}

/** A Chinese week begins on Monday. `chrono-node` begins it on Sunday, so its 下周五 is a week late on that day. */
function dayOfChineseWeek(phrase: string, today: Day): Day | null {
  const [, which, weekday = ''] = /^(上+|下+|这|本)个?(?:周|星期|礼拜)([一二三四五六日天])$/.exec(phrase) ?? [];
  if (which === undefined) return null;
  const weeks = which.length * (Number(which.startsWith('下')) - Number(which.startsWith('上')));
  return addDays(startOfWeek(today, 1), 7 * weeks + chineseWeekdays.indexOf(weekday.replace('天', '日')));
}
