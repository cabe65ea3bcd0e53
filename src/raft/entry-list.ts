import { countLeading } from './binary-search.ts';
import { pack } from './packed-entries.ts';
import type { EntryRun, LogEntry } from './types.ts';

/** The minimum number of entries worth packing. */
const minEntriesToPack = 128;

/** A run, and the position of its first entry in the list. */
interface PlacedRun {
  readonly from: number;
  readonly run: EntryRun;
}

/**
 * Stores a log's entries. Restored and packed entries are held in runs, which may create entry objects lazily. Newer entries
 * follow in a plain array.
 */
export class EntryList {
  #runs: PlacedRun[] = [];
  /** The number of entries in all runs. */
  #recentFrom = 0;
  #recent: LogEntry[] = [];

  get length(): number {
    return this.#recentFrom + this.#recent.length;
  }

  at(position: number): LogEntry | undefined {
    if (position < 0) return undefined; // an array would count from its end
    if (position >= this.#recentFrom) return this.#recent[position - this.#recentFrom];
    const placed = this.#runAt(position);
    return placed?.run.at(position - placed.from);
  }

  /** Returns the existing entries from `from` up to, but not including, `to`. */
  slice(from: number, to: number): readonly LogEntry[] {
    const recentFrom = this.#recentFrom;
    const recent = this.#recent;
    if (from >= recentFrom) return recent.slice(from - recentFrom, Math.max(to - recentFrom, 0));
    const entries: LogEntry[] = [];
    for (let position = from; position < to; position += 1) {
      const entry = this.at(position);
      if (entry !== undefined) entries.push(entry);
    }
    return entries;
  }

  /** Replaces all entries. */
  restore(run: EntryRun): void {
    this.#placeRuns([run.slice(0, run.length)]); // the caller may change its own run later
    this.#recent = [];
  }

  push(entries: readonly LogEntry[]): void {
    for (const entry of entries) this.#recent.push(entry);
  }

  /** Packs the entries before `position` to save memory. `at` then returns equal entries rather than the same objects. */
  packBefore(position: number): void {
    const count = position - this.#recentFrom;
    if (count >= minEntriesToPack) this.#addRun(pack(this.#recent.splice(0, count)));
  }

  truncate(length: number): void {
    this.#recent.length = Math.max(0, Math.min(this.#recent.length, length - this.#recentFrom));
    if (length < this.#recentFrom) this.#keepOfRuns(0, length);
  }

  dropFirst(count: number): void {
    if (count > this.#recentFrom) this.#recent = this.#recent.slice(count - this.#recentFrom);
    this.#keepOfRuns(count, this.#recentFrom);
  }

  /** Keeps the entries of the runs from `first` up to, but not including, `end`. They move to position 0. */
  #keepOfRuns(first: number, end: number): void {
    const touched = this.#runs.filter(({ from, run }) => from < end && from + run.length > first);
    this.#placeRuns(
      touched.map(({ from, run }) => run.slice(Math.max(first - from, 0), Math.min(end - from, run.length))),
    );
  }

  #placeRuns(runs: readonly EntryRun[]): void {
    this.#runs = [];
    this.#recentFrom = 0;
    for (const run of runs) this.#addRun(run);
  }

  #addRun(run: EntryRun): void {
    this.#runs.push({ from: this.#recentFrom, run });
    this.#recentFrom += run.length;
  }

  /** Returns the last run that begins at or before `position`. */
  #runAt(position: number): PlacedRun | undefined {
    return this.#runs[countLeading(this.#runs.length, (index) => (this.#runs[index]?.from ?? 0) <= position) - 1];
  }
}
