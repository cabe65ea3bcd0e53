/**
 * The automatic backups that one laptop makes of one group. They are recognised by name alone, so a crash, a swapped
 * drive or a deleted file cannot put any bookkeeping out of step, and renaming a file protects it from rotation.
 */
import { createHash } from 'node:crypto';
import { safeFileName } from '../../api/files/file-names.ts';

export const dayMs = 24 * 3_600_000;

const alwaysKept = 3;
const weeklyForDays = 30;
/** Leaves room for the date and the tag. */
const maxGroupBytes = 100;

interface BackupDate {
  readonly day: number;
  /** Counts from 1. A day has several backups if, for example, the user turns them off and on again. */
  readonly number: number;
}

export class BackupSeries {
  readonly #prefix: string;
  readonly #suffix: string;

  /** The tag tells apart groups with the same name, and laptops that share a folder. */
  constructor(member: string, cluster: { readonly id: string; readonly name: string }) {
    const tag = createHash('sha256').update(`${member} ${cluster.id}`).digest('hex').slice(0, 8);
    this.#prefix = `${safeFileName(cluster.name, maxGroupBytes) || 'Raftpad'} `;
    this.#suffix = ` (auto ${tag}).raftpad`;
  }

  /** For example, `Field team 2027-03-14 (auto 5f0c91ab).raftpad`. A day's second backup has `2027-03-14_2`. */
  nameAt(atMs: number, number = 1): string {
    return this.#nameOf({ day: localDay(atMs), number });
  }

  /** Returns the highest number among that day's backups, or 0 if there are none. */
  lastNumberAt(names: readonly string[], atMs: number): number {
    const ofDay = this.#filesIn(names).filter(({ day }) => day === localDay(atMs));
    return Math.max(0, ...ofDay.map(({ number }) => number));
  }

  /**
   * Returns the files to delete: all but those of the last three days that have any, and of the last such day in each week
   * for 30 days. Files dated after today are kept, because either they or the clock may be wrong.
   */
  expired(names: readonly string[], nowMs: number): string[] {
    const today = localDay(nowMs);
    const files = this.#filesIn(names).filter(({ day }) => day <= today);
    const newestFirst = [...new Set(files.map(({ day }) => day))].sort((a, b) => b - a);
    const keptDays = newestFirst.filter(
      (day, position) =>
        position < alwaysKept ||
        (today - day <= weeklyForDays && weekOf(day) !== weekOf(newestFirst[position - 1] ?? today)),
    );
    return files.filter(({ day }) => !keptDays.includes(day)).map(({ name }) => name);
  }

  #nameOf({ day, number }: BackupDate): string {
    const date = new Date(day * dayMs).toISOString().slice(0, 10);
    return this.#prefix + date + (number === 1 ? '' : `_${number}`) + this.#suffix;
  }

  #filesIn(names: readonly string[]): (BackupDate & { readonly name: string })[] {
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

/** Counts the days since 1970 in the local time zone. */
function localDay(atMs: number): number {
  return Math.floor((atMs - new Date(atMs).getTimezoneOffset() * 60_000) / dayMs);
}

/** Weeks begin on Monday. Day 0 was a Thursday. */
function weekOf(day: number): number {
  return Math.floor((day + 3) / 7);
}
