/** Finds a task's due date, written either plainly or in the syntax of Obsidian's Tasks plugin. */

/**
 * Matches a date and its optional marker: an emoji, or a field such as `[due:: 2026-03-14]`. Ignores dates in URLs and
 * tags.
 */
const markedDate =
  /(?:([📅📆🗓⏳⌛🛫➕✅❌])\ufe0f?\s*|(\w{1,20})::\s*|(?<![\w/=.#-]))(\d{4}-\d\d-\d\d)(?![\d/]|[-.]\w)/gu;

/**
 * Matches inline code and links to notes or attachments, where a date is just part of a name. The capture group is the
 * exception: a date-only link after a marker, as in `📅 [[2026-03-14]]`.
 */
const namedThing =
  /(?<=(?:[📅📆🗓⏳⌛🛫]\ufe0f?|::) ?)\[\[(\d{4}-\d\d-\d\d)\]\]|\[\[[^[\]]*\]\]|\[[^[\]]*\]\((?!https?:)[^()]*\)|`[^`]*`/gu;

/** Date markers in order of precedence: due, unmarked, scheduled, start. Creation and completion dates are ignored. */
const marksByRank: readonly (readonly string[])[] = [
  ['📅', '📆', '🗓', 'due'],
  [''],
  ['⏳', '⌛', 'scheduled'],
  ['🛫', 'start'],
];

/** Returns `2026-03-14` for `Pay ➕ 2026-03-01 📅 2026-03-14`, or null if the task has no date. */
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
