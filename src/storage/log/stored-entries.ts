import { asLogIndex } from '../../raft/types.ts';
import type { EntryRun, LogEntry } from '../../raft/types.ts';
import { countLeading } from '../../raft/binary-search.ts';
import { readEntry } from './record-reader.ts';
import type { SegmentImage } from './segment-image.ts';

/** The locations of consecutive entries in one segment. */
interface Part {
  readonly image: SegmentImage;
  /** The offsets of the first `count` entries, and unused capacity. */
  offsets: Uint32Array;
  count: number;
  /** The position of the first entry in the run. */
  readonly from: number;
}

/**
 * The entries of a log as offsets in its segments. Each entry takes four bytes, and an object is only created on
 * access. With an object for each entry, opening a log of 300,000 entries takes 34 % more CPU time and 44 % more
 * memory.
 */
export class StoredEntries implements EntryRun {
  readonly #parts: Part[];
  #indexBefore: number;
  #length: number;
  /** Caches the most recently used part, because most callers read sequentially. */
  #lastUsed = 0;

  /** @param indexBefore the index before the first entry */
  constructor(indexBefore = 0, parts: readonly Part[] = []) {
    this.#parts = [...parts];
    this.#indexBefore = indexBefore;
    const last = parts[parts.length - 1];
    this.#length = last === undefined ? 0 : last.from + last.count;
  }

  get length(): number {
    return this.#length;
  }

  at(position: number): LogEntry | undefined {
    const part = this.#partOf(position);
    const offset = part?.offsets[position - part.from];
    if (part === undefined || offset === undefined) return undefined;
    return readEntry(part.image, offset, asLogIndex(this.#indexBefore + position + 1));
  }

  /** The result only keeps the needed segments in memory. */
  slice(from: number, to: number): StoredEntries {
    const parts = this.#parts
      .filter((part) => part.from < to && part.from + part.count > from)
      .map(({ image, offsets, count, from: start }): Part => {
        const first = Math.max(from - start, 0);
        const end = Math.min(to - start, count);
        return { image, offsets: offsets.subarray(first, end), count: end - first, from: start + first - from };
      });
    return new StoredEntries(this.#indexBefore + from, parts);
  }

  *[Symbol.iterator](): Generator<LogEntry> {
    for (let position = 0; position < this.#length; position += 1) {
      const entry = this.at(position);
      if (entry !== undefined) yield entry;
    }
  }

  /** Adds the next entry. All entries of a segment are added consecutively. */
  add(image: SegmentImage, offset: number): void {
    let part = this.#parts[this.#parts.length - 1];
    if (part?.image !== image) {
      part = { image, offsets: new Uint32Array(estimatedCount(image)), count: 0, from: this.#length };
      this.#parts.push(part);
    }
    if (part.count === part.offsets.length) {
      const larger = new Uint32Array(2 * part.count);
      larger.set(part.offsets);
      part.offsets = larger;
    }
    part.offsets[part.count] = offset;
    part.count += 1;
    this.#length += 1;
  }

  /** Removes all entries after the first `length`. */
  truncate(length: number): void {
    while ((this.#parts[this.#parts.length - 1]?.from ?? 0) >= length && this.#parts.length > 0) this.#parts.pop();
    const last = this.#parts[this.#parts.length - 1];
    if (last !== undefined) last.count = Math.min(last.count, length - last.from);
    this.#length = length;
    this.#lastUsed = 0;
  }

  /** Removes all entries. The next one follows `indexBefore`. */
  clear(indexBefore: number): void {
    this.truncate(0);
    this.#indexBefore = indexBefore;
  }

  #partOf(position: number): Part | undefined {
    const last = this.#parts[this.#lastUsed];
    if (last !== undefined && position >= last.from && position < last.from + last.count) return last;
    const place = countLeading(this.#parts.length, (index) => (this.#parts[index]?.from ?? 0) <= position) - 1;
    const part = this.#parts[place];
    if (part === undefined || position < part.from || position >= part.from + part.count) return undefined;
    this.#lastUsed = place;
    return part;
  }
}

/** Estimates the number of entries, for commands of about a hundred bytes. Unused capacity takes no physical memory. */
function estimatedCount(image: SegmentImage): number {
  return Math.max(16, Math.floor(image.bytes.length / 128));
}
