import { countLeading } from './binary-search.ts';
import { ByteSums } from './byte-sums.ts';
import { emptyConfiguration, membersOf } from './configuration.ts';
import { EntryList } from './entry-list.ts';
import { invariant, unreachable } from './invariant.ts';
import { asLogIndex, asTerm } from './types.ts';
import type {
  Configuration,
  EntryRun,
  LogEntry,
  LogIndex,
  LogPosition,
  PersistId,
  SnapshotMetadata,
  Term,
} from './types.ts';

/** Log changes that have not been handed to the disk yet. */
export interface UnwrittenLog {
  readonly resetTo: LogPosition | null;
  readonly truncateFrom: LogIndex | null;
  readonly entries: readonly LogEntry[];
}

/** A configuration and the index of its entry. */
interface PlacedConfiguration {
  readonly index: LogIndex;
  readonly configuration: Configuration;
}

/**
 * The log of one member. A snapshot replaces the entries up to and including `baseIndex`.
 *
 * Invariants: `durableIndex` and `writtenIndex` are between `baseIndex` and `lastIndex`. Terms never decrease.
 */
export class Log {
  #base = asLogIndex(0);
  #baseTerm = asTerm(0);
  /** Entry `index` is at position `index - base - 1`. */
  readonly #list = new EntryList();
  /** Cumulative entry sizes, indexed like `list`. */
  readonly #bytes = new ByteSums();
  /** The configuration at `base`, if there is one, and all later ones. */
  #configurations: PlacedConfiguration[] = [];

  /** Entries up to here were handed to the disk. */
  #writtenIndex = asLogIndex(0);
  #truncatedFrom: LogIndex | null = null;
  #resetTo: LogPosition | null = null;
  /** Writes in progress, oldest first. `lastIndex` excludes entries that were truncated since. */
  readonly #writes: { readonly persistId: PersistId; lastIndex: LogIndex }[] = [];
  #durable = asLogIndex(0);

  /**
   * @param restored the durable entries, which are consecutive
   *
   * @param snapshot the latest snapshot; `Restored` explains how the two may fit together
   */
  constructor(restored: EntryRun, snapshot: SnapshotMetadata | null = null) {
    const first = restored.at(0);
    if (snapshot === null) {
      this.#restore(restored);
    } else if (first !== undefined && isAt(snapshot, restored, first.index)) {
      // The log contains the last entry of the snapshot. The term before the first entry is unknown, so the first
      // entry becomes `base`.
      if (first.index > 1) {
        this.#base = first.index;
        this.#baseTerm = first.term;
      }
      this.#configurations = [{ index: snapshot.configurationIndex, configuration: snapshot.configuration }];
      this.#restore(restored.slice(first.index > 1 ? 1 : 0, restored.length));
    } else if (first?.index === snapshot.index + 1) {
      this.#startAfter(snapshot);
      this.#restore(restored);
    } else {
      invariant(first === undefined || first.index <= snapshot.index, 'no entries are missing after the snapshot');
      this.reset(snapshot);
    }
    this.#writtenIndex = this.lastIndex;
    this.#durable = this.lastIndex;
  }

  /** The last compacted index. The log contains all later entries. */
  get baseIndex(): LogIndex {
    return this.#base;
  }

  get basePosition(): LogPosition {
    return { index: this.#base, term: this.#baseTerm };
  }

  get lastIndex(): LogIndex {
    return asLogIndex(this.#base + this.#list.length);
  }

  get lastTerm(): Term {
    return this.#list.at(this.#list.length - 1)?.term ?? this.#baseTerm;
  }

  /** The entries up to here are on this member's disk. */
  get durableIndex(): LogIndex {
    return this.#durable;
  }

  /** Returns the term of the entry at `index`: 0 before the first entry, null for a compacted or missing entry. */
  termAt(index: LogIndex): Term | null {
    return index === this.#base ? this.#baseTerm : (this.#list.at(index - this.#base - 1)?.term ?? null);
  }

  /** Returns the existing entries from `from` to `to` inclusive. */
  slice(from: LogIndex, to: LogIndex): readonly LogEntry[] {
    return this.#list.slice(Math.max(from - this.#base - 1, 0), Math.max(to - this.#base, 0));
  }

  /** Returns the entries from `from` that fit into one message, and at least one if it exists. */
  batch(from: LogIndex, maxEntries: number, maxBytes: number): readonly LogEntry[] {
    let to = from;
    while (
      to < this.lastIndex &&
      to - from + 1 < maxEntries &&
      this.bytesBetween(from, asLogIndex(to + 1)) <= maxBytes
    ) {
      to = asLogIndex(to + 1);
    }
    return this.slice(from, to);
  }

  /** Returns the size of the entries from `from` to `to` inclusive. */
  bytesBetween(from: LogIndex, to: LogIndex): number {
    const { length } = this.#list;
    const upTo = (index: LogIndex): number => this.#bytes.upTo(Math.min(index - this.#base, length));
    return upTo(to) - upTo(asLogIndex(from - 1));
  }

  /**
   * Returns the last position at or before `index` whose term is at most `term`. Follower and leader both use this
   * position to skip all entries of a conflicting term in one round trip (end of §5.3).
   */
  lastAtOrBefore(index: LogIndex, term: Term): LogIndex {
    // Compacted entries cannot be compared. The caller needs a snapshot, or has one.
    if (index <= this.#base) return index;
    // Terms never decrease, so a binary search finds the last position that qualifies.
    const length = Math.min(index, this.lastIndex) - this.#base;
    return asLogIndex(this.#base + countLeading(length, (position) => (this.#list.at(position)?.term ?? 0) <= term));
  }

  /** True if a log that ends with (lastIndex, lastTerm) is at least as up-to-date as this one (§5.4.1). */
  isUpToDate(lastIndex: LogIndex, lastTerm: Term): boolean {
    return lastTerm > this.lastTerm || (lastTerm === this.lastTerm && lastIndex >= this.lastIndex);
  }

  /** The latest configuration in the log, committed or not (§6). */
  get configuration(): Configuration {
    return this.#configurations[this.#configurations.length - 1]?.configuration ?? emptyConfiguration;
  }

  /** The configuration that applies again if the latest one is truncated. */
  get previousConfiguration(): Configuration {
    return this.#configurations[this.#configurations.length - 2]?.configuration ?? emptyConfiguration;
  }

  /** The index of the latest configuration, or 0 if the log has none. */
  get configurationIndex(): LogIndex {
    return this.#configurations[this.#configurations.length - 1]?.index ?? asLogIndex(0);
  }

  /** Returns the configuration that was the latest one at `index`. */
  configurationAt(index: LogIndex): PlacedConfiguration {
    let found: PlacedConfiguration = { index: asLogIndex(0), configuration: emptyConfiguration };
    for (const placed of this.#configurations) if (placed.index <= index) found = placed;
    return found;
  }

  append(entries: readonly LogEntry[]): void {
    this.#admit(entries, this.#list.length);
    this.#list.push(entries);
  }

  /** Removes the entry at `from` and all later entries. */
  truncate(from: LogIndex): void {
    invariant(from > this.#base && from <= this.lastIndex, `entry ${from} is in a log up to ${this.lastIndex}`);
    const last = asLogIndex(from - 1);
    this.#list.truncate(last - this.#base);
    this.#bytes.truncate(last - this.#base);
    while (this.configurationIndex > last) this.#configurations.pop();
    if (from <= this.#writtenIndex) {
      this.#truncatedFrom = asLogIndex(Math.min(from, this.#truncatedFrom ?? from));
      this.#writtenIndex = last;
    }
    this.#durable = asLogIndex(Math.min(this.#durable, last));
    // A late completion refers to the entries at the time of the write. It must not mark overwritten entries as durable
    // (ABA).
    for (const write of this.#writes) write.lastIndex = asLogIndex(Math.min(write.lastIndex, last));
  }

  /** Removes the entries up to and including `through`, which a durable snapshot replaces. */
  compact(through: LogIndex): void {
    const term = this.termAt(through);
    invariant(term !== null && through <= this.#durable, `only durable entries are compacted, not ${through}`);
    const count = through - this.#base;
    this.#list.dropFirst(count);
    this.#bytes.dropFirst(count);
    const inForce = this.configurationAt(through);
    this.#configurations = this.#configurations.filter(({ index }) => index >= inForce.index);
    this.#base = through;
    this.#baseTerm = term;
  }

  /** Packs the entries up to and including `through` to save memory, once they have been handed to the disk. */
  pack(through: LogIndex): void {
    this.#list.packBefore(Math.min(through, this.#writtenIndex) - this.#base);
  }

  /** Removes all entries and continues after this durable snapshot. */
  reset(snapshot: SnapshotMetadata): void {
    this.#startAfter(snapshot);
    this.#resetTo = { index: snapshot.index, term: snapshot.term };
    this.#truncatedFrom = null;
    this.#writtenIndex = snapshot.index;
    this.#durable = snapshot.index;
    // A late completion refers to entries that no longer exist.
    for (const write of this.#writes) write.lastIndex = asLogIndex(0);
  }

  get hasUnwritten(): boolean {
    return this.#resetTo !== null || this.#truncatedFrom !== null || this.#writtenIndex < this.lastIndex;
  }

  /** Returns the changes to write with the persist effect `persistId`. */
  takeUnwritten(persistId: PersistId): UnwrittenLog {
    const unwritten = {
      resetTo: this.#resetTo,
      truncateFrom: this.#truncatedFrom,
      entries: this.slice(asLogIndex(this.#writtenIndex + 1), this.lastIndex),
    };
    this.#resetTo = null;
    this.#truncatedFrom = null;
    this.#writtenIndex = this.lastIndex;
    this.#writes.push({ persistId, lastIndex: this.lastIndex });
    return unwritten;
  }

  /** Marks every write up to and including `persistId` as durable. */
  persisted(persistId: PersistId): void {
    for (let write = this.#writes[0]; write !== undefined && write.persistId <= persistId; write = this.#writes[0]) {
      this.#durable = asLogIndex(Math.max(this.#durable, write.lastIndex));
      this.#writes.shift();
    }
  }

  #restore(run: EntryRun): void {
    this.#bytes.restore(run.length);
    this.#admit(run, 0);
    this.#list.restore(run);
  }

  /** Checks entries that are about to be appended at position `at`, and records their sizes and configurations. */
  #admit(entries: EntryRun, at: number): void {
    let { lastIndex, lastTerm }: { lastIndex: number; lastTerm: number } = this;
    let bytes = this.#bytes.upTo(at);
    for (let position = 0; position < entries.length; position += 1) {
      const entry = entries.at(position);
      invariant(entry !== undefined, 'a run contains all of its entries');
      const { index, term } = entry;
      if (index !== lastIndex + 1) invariant(false, `entry ${index} follows ${lastIndex}`);
      if (term < lastTerm) invariant(false, `term ${term} follows term ${lastTerm}`);
      lastIndex = index;
      lastTerm = term;
      bytes += entryBytes(entry);
      this.#bytes.set(at + position, bytes);
      // Restored entries may lie before the snapshot, whose configuration is already known.
      if (entry.kind === 'configuration' && index > this.configurationIndex) {
        this.#configurations.push({ index, configuration: entry.configuration });
      }
    }
  }

  #startAfter({ index, term, configuration, configurationIndex }: SnapshotMetadata): void {
    this.#list.restore([]);
    this.#bytes.restore(0);
    this.#base = index;
    this.#baseTerm = term;
    this.#configurations = [{ index: configurationIndex, configuration }];
  }
}

function isAt({ index, term }: LogPosition, run: EntryRun, firstIndex: LogIndex): boolean {
  return index >= firstIndex && run.at(index - firstIndex)?.term === term;
}

/** Returns the approximate size of an entry in a message, in memory and on disk. */
function entryBytes(entry: LogEntry): number {
  const position = 32;
  switch (entry.kind) {
    case 'no-op':
      return position;
    case 'command':
      return position + 64 + (entry.payloadBytes ?? entry.payload.length);
    case 'configuration':
      return position + 128 + 64 * membersOf(entry.configuration).length;
    default:
      return unreachable(entry);
  }
}
