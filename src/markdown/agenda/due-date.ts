/** Finds a task's due date, written either plainly or in the syntax of Obsidian's Tasks plugin. */
import { writtenDatesIn } from './written-dates.ts';

/** Matches the marker before a date: an emoji, or a field as in `[due:: 2026-03-14]`. */
const markerAtEnd = /(?:([📅📆🗓⏳⌛🛫➕✅❌])\ufe0f?|(\w{1,20})::)\s*$/u;
const markerReach = 40;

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

/**
 * Returns `2026-03-14` for `Pay ➕ 2026-03-01 📅 2026-03-14`, or null if the task has no date. An ISO date ranks above
 * any other spelling, as in `Check the minutes of 2 March 2026 by 2026-03-14`.
 */
export function dueDateOf(task: string): string | null {
  if (!/\d{4}|年/.test(task)) return null;
  const words = task.replace(namedThing, (_thing, date?: string) => date ?? '…');
  const dates = writtenDatesIn(words).flatMap(({ from, day, isIso }) => {
    const [, emoji, field] = markerAtEnd.exec(words.slice(Math.max(0, from - markerReach), from)) ?? [];
    const rank = marksByRank.findIndex((marks) => marks.includes(emoji ?? field ?? ''));
    return rank === -1 ? [] : { day, rank: isIso ? rank : rank + marksByRank.length };
  });
  return dates.sort((a, b) => a.rank - b.rank)[0]?.day ?? null;
}
