import { violated } from '../shared/violation.ts';
import { ShadowLog } from './shadow-log.ts';
import type { LogEntry, MemberId, Restored, SnapshotMetadata } from '../../raft/types.ts';
import type { LoggedConfiguration } from './shadow-log.ts';

/** The epoch in which each entry was first seen. All members share the entry objects, so an object identifies its entry. */
type Origins = WeakMap<LogEntry, number>;

/**
 * Everything that the members of one epoch have agreed on. Terms, leaders and commits are compared only within an epoch. No
 * entry belongs to two epochs, except for those in the log of the member that began the new epoch.
 */
export class Ledger {
  readonly epoch: number;
  readonly #origins: Origins;
  readonly #leaders = new Map<number, MemberId>();
  /** All entries that any member ever held, by index and term. */
  readonly #known = new Map<number, { readonly entry: LogEntry; readonly previousTerm: number }>();
  /** The entry with index `i` is at position `i - 1`. */
  readonly #committed: LogEntry[] = [];
  /** Parallel to `committed`: the term of the leader that committed each entry. Never decreases. */
  readonly #committingTerms: number[] = [];
  /** The client sessions and the state digest, by log index. */
  readonly #sessions = new Map<number, ReadonlyMap<MemberId, number>>();
  readonly #states = new Map<number, string>();

  constructor(epoch: number, origins: Origins = new WeakMap()) {
    this.epoch = epoch;
    this.#origins = origins;
  }

  get commitIndex(): number {
    return this.#committed.length;
  }

  /** The term of the leader that committed the latest entry, or 0. */
  get lastCommittingTerm(): number {
    return this.#committingTerms[this.#committingTerms.length - 1] ?? 0;
  }

  /** The latest committed configuration. */
  get configuration(): LoggedConfiguration | null {
    const entry = this.at(this.#configurationIndexAt(this.commitIndex));
    return entry?.kind === 'configuration' ? entry : null;
  }

  /** The committed entry with this index. */
  at(index: number): LogEntry | undefined {
    return this.#committed[index - 1];
  }

  commit(entry: LogEntry, leaderTerm: number): void {
    this.#committed.push(entry);
    this.#committingTerms.push(leaderTerm);
  }

  /** Returns the index of the last entry that was committed by a leader of an earlier term. */
  committedBefore(term: number): number {
    let last = this.#committed.length;
    while (last > 0 && (this.#committingTerms[last - 1] ?? 0) >= term) last -= 1;
    return last;
  }

  /** Election safety: at most one leader for each term. */
  recordLeader(id: MemberId, term: number): void {
    const other = this.#leaders.get(term);
    if (other !== undefined) violated('election-safety', `${id} and ${other} both lead term ${term}`);
    this.#leaders.set(term, id);
  }

  /** Log matching: entries with the same index and term are equal, and so are the entries before them. */
  checkEntry(id: MemberId, entry: LogEntry, previousTerm: number): void {
    const key = keyOf(entry);
    const known = this.#known.get(key);
    if (known === undefined) {
      this.#known.set(key, { entry, previousTerm });
      const origin = this.#origins.get(entry);
      if (origin === undefined) this.#origins.set(entry, this.epoch);
      else if (origin !== this.epoch)
        violated('epochs-are-separate', `${id} holds entry ${entry.index} of epoch ${origin} in epoch ${this.epoch}`);
    } else if (!isSameEntry(known.entry, entry)) {
      violated('log-matching', `${id} and another member hold different entries ${entry.index} of term ${entry.term}`);
    } else if (known.previousTerm !== previousTerm) {
      violated('log-matching', `${id} and another member differ before entry ${entry.index} of term ${entry.term}`);
    }
  }

  /** Checks that all members have the same state after applying the same entry. */
  checkState(id: MemberId, index: number, state: string): void {
    const known = this.#states.get(index);
    if (known === undefined) this.#states.set(index, state);
    else if (known !== state)
      violated('states-agree', `${id} and another member have different states at index ${index}`);
  }

  checkSnapshot(id: MemberId, { index, term, configurationIndex }: SnapshotMetadata): void {
    if (this.at(index)?.term !== term)
      violated('snapshot-matches-log', `the snapshot of ${id} at ${index} has a wrong term`);
    const expected = this.#configurationIndexAt(index);
    if (expected !== configurationIndex)
      violated(
        'snapshot-matches-log',
        `the snapshot of ${id} at ${index} has the configuration of ${configurationIndex}, not of ${expected}`,
      );
  }

  /** Returns the client sessions at this index, if a snapshot was taken there. */
  sessionsAt(index: number): ReadonlyMap<MemberId, number> {
    return this.#sessions.get(index) ?? new Map();
  }

  setSessionsAt(index: number, sessions: ReadonlyMap<MemberId, number>): void {
    this.#sessions.set(index, sessions);
  }

  /** Returns the ledger of a new epoch. It begins with the whole log of the recovered member, and the added entry. */
  forked(epoch: number, restored: Restored, added: LogEntry): Ledger {
    const ledger = new Ledger(epoch, this.#origins);
    const log = new ShadowLog(restored);
    const snapshotIndex = restored.snapshot?.index ?? 0;
    let previousTerm = 0;
    let isShared = true;
    for (let index = 1; index <= added.index; index += 1) {
      const shared = this.at(index);
      const entry = index === added.index ? added : index <= snapshotIndex ? shared : log.at(index);
      if (entry === undefined) throw new Error(`The recovered log has no entry ${index}.`);
      isShared &&= shared !== undefined && isSameEntry(shared, entry);
      ledger.#known.set(keyOf(entry), { entry, previousTerm });
      ledger.commit(entry, added.term);
      previousTerm = entry.term;
      if (!isShared) continue;
      const state = this.#states.get(index);
      if (state !== undefined) ledger.#states.set(index, state);
      const sessions = this.#sessions.get(index);
      if (sessions !== undefined) ledger.#sessions.set(index, sessions);
    }
    this.#origins.set(added, epoch);
    return ledger;
  }

  /** Returns the index of the committed configuration that was in force at this index, or 0. */
  #configurationIndexAt(index: number): number {
    let at = index;
    while (at > 0 && this.#committed[at - 1]?.kind !== 'configuration') at -= 1;
    return at;
  }
}

function keyOf({ index, term }: LogEntry): number {
  return index * 2 ** 24 + term;
}

export function isSameEntry(a: LogEntry, b: LogEntry): boolean {
  if (a === b) return true;
  if (a.index !== b.index || a.term !== b.term || a.kind !== b.kind) return false;
  if (a.kind === 'command' && b.kind === 'command')
    return a.member === b.member && a.sequence === b.sequence && a.payload === b.payload;
  return isSameValue(a, b);
}

export function isSameValue(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}
