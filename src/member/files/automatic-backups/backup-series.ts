/**
 * The automatic backups that one laptop makes of one group. They are recognised by name alone, so a crash, a swapped
 * drive or a deleted file cannot put any bookkeeping out of step, and renaming a file protects it from rotation.
 */
import { createHash } from 'node:crypto';
import { safeFileName } from '../../../api/files/file-names.ts';

export const dayMs = 24 * 3_600_000;

const alwaysKept = 3;
const weeklyForDays = 30;
/** Leaves room for the date and the tag. */
const maxGroupBytes = 100;

export class BackupSeries {
  readonly #prefix: string;
  readonly #suffix: string;

  /** The tag tells apart groups with the same name, and laptops that share a folder. */
  constructor(member: string, cluster: { readonly id: string; readonly name: string }) {
    const tag = createHash('sha256').update(`${member} ${cluster.id}`).digest('hex').slice(0, 8);
    this.#prefix = `${safeFileName(cluster.name, maxGroupBytes) || 'Raftpad'} `;
    this.#suffix = ` (auto ${tag}).raftpad`;
  }

  /** For example, `Field team 2027-03-14 (auto 5f0c91ab).raftpad`. */
  nameAt(atMs: number): string {
    return this.#nameOn(localDay(atMs));
  }

  /**
   * Returns the files to delete: all but the last three, and the last of each week for 30 days. Files dated after today
   * are kept, because either they or the clock may be wrong.
   */
  expired(names: readonly string[], nowMs: number): string[] {
    const today = localDay(nowMs);
    const newestFirst = names
      .flatMap((name) => {
        const day = this.#dayOf(name);
        return day === null || day > today ? [] : [{ name, day }];
      })
      .sort((a, b) => b.day - a.day);
    const isKept = (day: number, position: number): boolean =>
      position < alwaysKept ||
      (today - day <= weeklyForDays && weekOf(day) !== weekOf(newestFirst[position - 1]?.day ?? today));
    return newestFirst.filter(({ day }, position) => !isKept(day, position)).map(({ name }) => name);
  }

  #nameOn(day: number): string {
    return this.#prefix + new Date(day * dayMs).toISOString().slice(0, 10) + this.#suffix;
  }

  #dayOf(listed: string): number | null {
    // Some file systems list names in decomposed form.
    const name = listed.normalize('NFC');
    const day = Date.parse(name.slice(this.#prefix.length, -this.#suffix.length)) / dayMs;
    return Number.isInteger(day) && name === this.#nameOn(day) ? day : null;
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
