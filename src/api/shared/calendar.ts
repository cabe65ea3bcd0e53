/** Arithmetic on calendar days. It never adds hours to a local time, because a day can have 23 or 25 of them. */

/** A date without a time zone, such as `2026-03-14`. Days sort as strings. */
export type Day = string;

const dayMs = 86_400_000;

/** Returns the day that a moment belongs to in this laptop's time zone. */
export function dayAt(atMs: number): Day {
  return utcDay(atMs - new Date(atMs).getTimezoneOffset() * 60_000);
}

/** Returns the first moment of a day in this laptop's time zone. */
export function startOfDay(day: Day): number {
  return Date.parse(`${day}T00:00`);
}

export function addDays(day: Day, days: number): Day {
  return utcDay(Date.parse(day) + days * dayMs);
}

/** Keeps the day of the month, or takes the last one of a shorter month. */
export function addMonths(day: Day, months: number): Day {
  const date = new Date(day);
  const last = new Date(day).setUTCMonth(date.getUTCMonth() + months + 1, 0);
  return utcDay(Math.min(last, date.setUTCMonth(date.getUTCMonth() + months)));
}

/** Weekdays are numbered from 1 for Monday to 7 for Sunday. */
export function startOfWeek(day: Day, firstWeekday: number): Day {
  return addDays(day, -((new Date(day).getUTCDay() - firstWeekday + 7) % 7));
}

const utcDay = (atMs: number): Day => new Date(atMs).toISOString().slice(0, 10);
