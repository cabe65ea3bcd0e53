/** The date of a task, written plainly or as in the Tasks plugin of Obsidian. */

/** The mark in front of a date is an emoji, or a field such as `[due:: 2026-03-14]`. A date in an address or a tag is none. */
const markedDate =
  /(?:([📅📆🗓⏳⌛🛫➕✅❌])\ufe0f?\s*|(\w{1,20})::\s*|(?<![\w/=.#-]))(\d{4}-\d\d-\d\d)(?![\d/]|[-.]\w)/gu;

/**
 * A link to a note or to an attached file, or code. A date in these is part of a name. The group is a link that is only a date after a
 * mark, as in `📅 [[2026-03-14]]`.
 */
const namedThing =
  /(?<=(?:[📅📆🗓⏳⌛🛫]\ufe0f?|::) ?)\[\[(\d{4}-\d\d-\d\d)\]\]|\[\[[^[\]]*\]\]|\[[^[\]]*\]\((?!https?:)[^()]*\)|`[^`]*`/gu;

/** The first kind that a task has decides: due, without a mark, scheduled, start. Dates of creation and completion never do. */
const marksByRank: readonly (readonly string[])[] = [
  ['📅', '📆', '🗓', 'due'],
  [''],
  ['⏳', '⌛', 'scheduled'],
  ['🛫', 'start'],
];

/** Returns `2026-03-14` for `Pay ➕ 2026-03-01 📅 2026-03-14`. Null: the task has no date. */
export function dueDateOf(task: string): string | null {
  if (!/\d{4}-/.test(task)) return null;
  const words = task.replace(namedThing, (_thing, date?: string) => date ?? '…');
  const dates = Array.from(words.matchAll(markedDate), ([, emoji, field, date = '']) => ({
    mark: emoji ?? field ?? '',
    date,
  })).filter(({ date }) => isInCalendar(date));
  for (const marks of marksByRank) {
    const found = dates.find(({ mark }) => marks.includes(mark));
    if (found !== undefined) return found.date;
  }
  return null;
}

function isInCalendar(date: string): boolean {
  const [year = 0, month = 0, day = 0] = date.split('-').map(Number);
  const isLeapYear = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  const days = [31, isLeapYear ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31][month - 1] ?? 0;
  return day >= 1 && day <= days;
}
