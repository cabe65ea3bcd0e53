import type { Configuration, LogEntry, Restored } from '../../raft/types.ts';

/** A configuration and the index of its log entry. */
export interface LoggedConfiguration {
  readonly index: number;
  readonly configuration: Configuration;
}

const emptyConfiguration: Configuration = { voters: [], learners: [], votersOutgoing: [], demoted: [] };

/** A second copy of a member's log, built only from the effects of its core. */
export class ShadowLog {
  #firstIndex: number;
  readonly #entries: LogEntry[];
  #configurations: LoggedConfiguration[];
  #snapshot: { readonly index: number; readonly term: number };

  constructor({ entries, snapshot }: Restored) {
    this.#snapshot = { index: snapshot?.index ?? 0, term: snapshot?.term ?? 0 };
    this.#configurations = [
      { index: snapshot?.configurationIndex ?? 0, configuration: snapshot?.configuration ?? emptyConfiguration },
    ];
    // A log that ends before the snapshot, or conflicts with the snapshot, is dropped.
    this.#entries = [...entries];
    const atSnapshot = this.#entries.find(({ index }) => index === this.#snapshot.index);
    const isUsable =
      snapshot === null || entries.at(0)?.index === snapshot.index + 1 || atSnapshot?.term === snapshot.term;
    if (!isUsable) this.#entries.length = 0;
    this.#firstIndex = this.#entries[0]?.index ?? this.#snapshot.index + 1;
    for (const entry of this.#entries) if (entry.index > this.#snapshot.index) this.#noteConfiguration(entry);
  }

  get lastIndex(): number {
    return this.#firstIndex + this.#entries.length - 1;
  }

  /** The configuration in force: the latest in the log. */
  get configuration(): LoggedConfiguration {
    return this.#configurations[this.#configurations.length - 1] ?? { index: 0, configuration: emptyConfiguration };
  }

  /** The configuration before the one in force, or null if it is no longer known. */
  get previousConfiguration(): LoggedConfiguration | null {
    return this.#configurations[this.#configurations.length - 2] ?? null;
  }

  at(index: number): LogEntry | undefined {
    return this.#entries[index - this.#firstIndex];
  }

  /** Returns undefined after the end of the log, and for entries that are no longer known. */
  termAt(index: number): number | undefined {
    if (index === 0) return 0;
    return this.at(index)?.term ?? (index === this.#snapshot.index ? this.#snapshot.term : undefined);
  }

  truncate(from: number): void {
    this.#entries.length = Math.max(0, from - this.#firstIndex);
    while (this.#configurations.length > 1 && this.configuration.index >= from) this.#configurations.pop();
  }

  append(entry: LogEntry): void {
    this.#entries.push(entry);
    this.#noteConfiguration(entry);
  }

  /** Replaces the log up to the snapshot. `isReset`: the entries after the snapshot are dropped too. */
  installSnapshot(snapshot: NonNullable<Restored['snapshot']>, isReset: boolean): void {
    this.#snapshot = { index: snapshot.index, term: snapshot.term };
    const later = isReset ? [] : this.#configurations.filter(({ index }) => index > snapshot.index);
    this.#configurations = [{ index: snapshot.configurationIndex, configuration: snapshot.configuration }, ...later];
    if (!isReset) return;
    this.#entries.length = 0;
    this.#firstIndex = snapshot.index + 1;
  }

  /** Deletes the entries up to and including `through`. */
  compact(through: number): void {
    const count = Math.min(through - this.#firstIndex + 1, this.#entries.length);
    if (count <= 0) return;
    this.#snapshot = { index: through, term: this.termAt(through) ?? 0 };
    this.#entries.splice(0, count);
    this.#firstIndex += count;
  }

  #noteConfiguration(entry: LogEntry): void {
    if (entry.kind === 'configuration')
      this.#configurations.push({ index: entry.index, configuration: entry.configuration });
  }
}
