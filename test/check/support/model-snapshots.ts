/** Snapshot handling for a `ModelServer`. Its methods take a log that starts at index 1, and return the updated log. */
import type { CheckedEntry } from '../../../src/api/checked-run/checked-run.ts';
import type { InstallArgs, SavedState } from '../../../src/check/protocol/protocol.ts';
import type { Mistake, Style } from './variations.ts';

type Snapshot = Omit<InstallArgs, 'term' | 'leaderId'>;

export class ModelSnapshots {
  latest: Snapshot | undefined;
  readonly #switches: ReadonlySet<Style | Mistake>;
  #isUnsaved = false;
  #isUnrestored: boolean;

  constructor(saved: SavedState['snapshot'], switches: ReadonlySet<Style | Mistake>) {
    this.#switches = switches;
    if (saved && !switches.has('does not load its snapshot')) this.latest = { ...saved, data: saved.data! };
    this.#isUnrestored = !switches.has('does not restore after a crash');
  }

  get index(): number {
    return this.latest?.lastIncludedIndex ?? 0;
  }

  /** Prepends placeholders for the compacted entries. Only the last one has a valid term. */
  before(log: readonly CheckedEntry[]): CheckedEntry[] {
    const termAt = (index: number) => (index === this.index ? this.latest!.lastIncludedTerm : NaN);
    return [...Array.from({ length: this.index }, (_, at) => ({ term: termAt(at + 1), command: null })), ...log];
  }

  compact(
    log: CheckedEntry[],
    asked: { index: number; data?: string },
    term: number,
    lastApplied: number,
  ): CheckedEntry[] {
    if (this.#switches.has('ignores compact')) return log;
    const index = this.#switches.has('compacts up to lastApplied') ? lastApplied : asked.index;
    const kept = log.slice(this.#switches.has('keeps the entries of its snapshot') ? this.index : index);
    const lastIncludedTerm = this.#switches.has('takes currentTerm as lastIncludedTerm') ? term : log[index - 1]!.term;
    this.latest = { lastIncludedIndex: index, lastIncludedTerm, data: asked.data! };
    this.#isUnsaved = !this.#switches.has('does not save its own snapshot');
    return this.before(this.#switches.has('discards its whole log at compact') ? [] : kept);
  }

  install(
    log: CheckedEntry[],
    { lastIncludedIndex, lastIncludedTerm, data }: InstallArgs,
    commitIndex: number,
  ): CheckedEntry[] {
    const known = this.#switches.has('takes every newer snapshot') ? this.index : Math.max(this.index, commitIndex);
    const isOlder = lastIncludedIndex < this.index && this.#switches.has('installs an older snapshot');
    if (lastIncludedIndex <= known && !isOlder) return log;
    const matches = log[lastIncludedIndex - 1]?.term === lastIncludedTerm;
    if (matches && this.#switches.has('keeps its log instead of a snapshot')) return log;

    this.latest = { lastIncludedIndex, lastIncludedTerm, data };
    this.#isUnsaved = !this.#switches.has('does not save an installed snapshot');
    this.#isUnrestored = !this.#switches.has('does not restore an installed snapshot');
    const keeps = matches
      ? !this.#switches.has('discards matching entries')
      : this.#switches.has('keeps conflicting entries');
    return this.before(keeps ? log.slice(lastIncludedIndex) : []);
  }

  /** Returns the item for `apply`, if the state machine needs the snapshot. */
  restore(lastApplied: number): { index: number; data: string }[] {
    const isAhead = this.index > lastApplied || this.#switches.has('restores a snapshot that it has passed');
    const isDue = this.#isUnrestored && isAhead;
    this.#isUnrestored = false;
    return isDue && this.latest ? [{ index: this.index, data: this.latest.data }] : [];
  }

  toSave(): Snapshot | undefined {
    const snapshot = this.#isUnsaved ? this.latest : undefined;
    this.#isUnsaved = false;
    return snapshot;
  }
}
