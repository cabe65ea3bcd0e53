import type { CommandEntry, EntryRun, LogEntry } from './types.ts';

/** The payloads of so many entries move into one buffer. */
const entriesPerBuffer = 128;
/** A payload of this size is worth a buffer of its own. */
const largePayloadBytes = 16_384;

/**
 * The entries of a log. Restored entries stay in their `EntryRun`, which may create the objects only on access. New
 * entries are in an array after them.
 */
export class EntryList {
  private restored: EntryRun = [];
  private recent: LogEntry[] = [];
  /** The payloads of the entries of `recent` before this position have moved. */
  private moved = 0;

  get length(): number {
    return this.restored.length + this.recent.length;
  }

  at(position: number): LogEntry | undefined {
    const { length } = this.restored;
    if (position < 0) return undefined; // an array would count from its end
    return position < length ? this.restored.at(position) : this.recent[position - length];
  }

  /** Returns the existing entries from `from` up to, but not including, `to`. */
  slice(from: number, to: number): readonly LogEntry[] {
    const { restored, recent } = this;
    if (from >= restored.length) return recent.slice(from - restored.length, Math.max(to - restored.length, 0));
    const entries: LogEntry[] = [];
    for (let position = from; position < to; position += 1) {
      const entry = this.at(position);
      if (entry !== undefined) entries.push(entry);
    }
    return entries;
  }

  /** Replaces all entries. */
  restore(run: EntryRun): void {
    this.restored = run.slice(0, run.length); // the caller may change its own run later
    this.recent = [];
    this.moved = 0;
  }

  push(entries: readonly LogEntry[]): void {
    for (const entry of entries) this.recent.push(entry);
    if (this.recent.length - this.moved >= entriesPerBuffer) this.movePayloads();
  }

  truncate(length: number): void {
    this.recent.length = Math.max(0, Math.min(this.recent.length, length - this.restored.length));
    this.moved = Math.min(this.moved, this.recent.length);
    if (length < this.restored.length) this.restored = this.restored.slice(0, length);
  }

  dropFirst(count: number): void {
    const { length } = this.restored;
    if (count > length) {
      this.recent = this.recent.slice(count - length);
      this.moved = Math.max(0, this.moved - (count - length));
    }
    this.restored = this.restored.slice(Math.min(count, length), length);
  }

  /**
   * A new payload is a view into a received message, or into a pool of buffers, and keeps all of that in memory. When people type,
   * that can be 64 kB for each letter.
   */
  private movePayloads(): void {
    const entries = this.recent.splice(this.moved);
    const buffer = new Uint8Array(
      entries.filter(hasSmallPayload).reduce((sum, { payload }) => sum + payload.length, 0),
    );
    let end = 0;
    for (const entry of entries) {
      if (hasSmallPayload(entry)) {
        buffer.set(entry.payload, end);
        end += entry.payload.length;
        this.recent.push({ ...entry, payload: buffer.subarray(end - entry.payload.length, end) });
      } else this.recent.push(entry);
    }
    this.moved = this.recent.length;
  }
}

function hasSmallPayload(entry: LogEntry): entry is CommandEntry {
  return entry.kind === 'command' && entry.payload.length < largePayloadBytes;
}
