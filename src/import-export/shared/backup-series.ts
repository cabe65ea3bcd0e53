/**
 * The automatic backups that one laptop makes of one group. They are recognised by name alone, so a crash, a swapped
 * drive or a deleted file cannot put any bookkeeping out of step, and renaming a file protects it from rotation.
 */
import { createHash } from 'node:crypto';
import { safeFileName } from '../../api/files/file-names.ts';

export const dayMs = 24 * 3_600_000;

export const keptDays = 3;
export const keptWeeks = 5;
/** Leaves room for the date and the tag. */
const maxGroupBytes = 100;

interface BackupDate {
  readonly day: number;
  /** Counts from 1. See `BackupFolder`. */
  readonly number: number;
}

export type SeriesFile = BackupDate & { readonly name: string };

export class BackupSeries {
  readonly #prefix: string;
  readonly #suffix: string;

  /** The tag tells apart groups with the same name, and laptops that share a folder. */
  constructor(member: string, cluster: { readonly id: string; readonly name: string }) {
    this.#prefix = `${safeFileName(cluster.name, maxGroupBytes) || 'Raftpad'} `;
    this.#suffix = ` (auto ${tagOf(`${member} ${cluster.id}`)}).raftpad`;
  }

  /** For example, `Field team 2027-03-14 (auto 5f0c91ab).raftpad`. A day's second backup has `2027-03-14_2`. */
  nameAt(atMs: number, number = 1): string {
    return this.#nameOf({ day: localDay(atMs), number });
  }

  hasFilesIn(names: readonly string[]): boolean {
    return this.#filesIn(names).length > 0;
  }

  /** Returns the backups of one day, in the order in which they were written. */
  filesAt(names: readonly string[], atMs: number): SeriesFile[] {
    return this.#filesIn(names)
      .filter(({ day }) => day === localDay(atMs))
      .sort((a, b) => a.number - b.number);
  }

  /**
   * Returns the files to delete: all but those of the last three days that have any, and of the last such day in each of
   * the last five weeks that have any. Nothing expires by age, so a wrong date takes up one place among each. Files dated
   * after today are kept, because either they or the clock may be wrong. A file comes before those that it continues.
   */
  expired(names: readonly string[], nowMs: number): string[] {
    const files = this.#filesIn(names).filter(({ day }) => day <= localDay(nowMs));
    const days = [...new Set(files.map(({ day }) => day))].sort((a, b) => b - a);
    const weekly = days.filter((day, position) => weekOf(day) !== weekOf(days[position - 1] ?? NaN));
    const kept = new Set([...days.slice(0, keptDays), ...weekly.slice(0, keptWeeks)]);
    return files
      .filter(({ day }) => !kept.has(day))
      .sort((a, b) => b.number - a.number)
      .map(({ name }) => name);
  }

  #nameOf({ day, number }: BackupDate): string {
    const date = new Date(day * dayMs).toISOString().slice(0, 10);
    return this.#prefix + date + (number === 1 ? '' : `_${number}`) + this.#suffix;
  }

  #filesIn(names: readonly string[]): SeriesFile[] {
    return names.flatMap((name) => {
      // Some file systems list names in decomposed form.
      const composed = name.normalize('NFC');
      const [date = '', count = 1] = composed.slice(this.#prefix.length, -this.#suffix.length).split('_');
      const file = { name, day: Date.parse(date) / dayMs, number: Number(count) };
      const isOwn = [file.day, file.number].every(Number.isSafeInteger) && composed === this.#nameOf(file);
      return isOwn ? [file] : [];
    });
  }
}

export function tagOf(id: string): string {
  return createHash('sha256').update(id).digest('hex').slice(0, 8);
}

/** Returns what the names of one series have in common, or the name itself if it is not an automatic backup's. */
export function seriesOfName(name: string): string {
  return / \(auto ([0-9a-f]{8})\)\.raftpad$/.exec(name)?.[1] ?? name;
}

/** Counts the days since 1970 in the local time zone. */
export function localDay(atMs: number): number {
  return Math.floor((atMs - new Date(atMs).getTimezoneOffset() * 60_000) / dayMs);
}

/** Weeks begin on Monday. Day 0 was a Thursday. */
function weekOf(day: number): number {
  return Math.floor((day + 3) / 7);
}
