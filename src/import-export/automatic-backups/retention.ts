/**
 * Decides which automatic backups have expired. It reads only names, so a crash, a swapped drive, or a file that is
 * unreadable or online-only cannot put any bookkeeping out of step.
 */
import { filesNeededBy, type DatedFile } from '../../lifecycle/backup-format/backup-layout.ts';

export const keptDays = 3;
export const keptWeeks = 5;

/**
 * Keeps the last three days that have backups, and the last such day in each of the last five weeks that have any. "Last"
 * is the order of writing, so a wrong date takes up one place among each, and then expires like any other.
 *
 * @param files newest first
 * @returns `hasAllWeeks` is false while older backups may exist that the folder does not show
 */
export function keptOf(files: readonly DatedFile[]): { readonly kept: DatedFile[]; readonly hasAllWeeks: boolean } {
  const byDay = Map.groupBy(files, ({ day }) => day);
  const weekly = [...Map.groupBy(byDay.keys(), weekOf).values()].map(([day]) => day);
  const days = new Set([...[...byDay.keys()].slice(0, keptDays), ...weekly.slice(0, keptWeeks)]);
  const chosen = [...byDay].flatMap(([day, ofDay]) => (days.has(day) ? keptOfDay(ofDay) : []));
  return { kept: filesNeededBy(chosen, files), hasAllWeeks: weekly.length >= keptWeeks };
}

/** Weeks begin on Monday. Day 0 was a Thursday. */
export function weekOf(day: number): number {
  return Math.floor((day + 3) / 7);
}

/**
 * Keeps the day's chain, and three of its files in the store:
 *
 * - the first, in case a note is erased by mistake later that day;
 * - the last;
 * - the one before it, because a cloud drive may upload a deletion before the new file.
 */
function keptOfDay(ofDay: readonly DatedFile[]): DatedFile[] {
  const chained = ofDay.filter((file) => file.kind === 'chained');
  const stored = ofDay.filter((file) => file.kind === 'stored');
  const withoutCopies = [...new Map(stored.map((file) => [file.counter, file])).values()];
  return [...withoutCopies.slice(0, 2), ...withoutCopies.slice(-1), ...chained];
}
