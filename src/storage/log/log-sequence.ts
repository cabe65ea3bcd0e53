import { asLogIndex, asTerm, isCount } from '../../raft/types.ts';
import type { HardState, LogIndex, Term } from '../../raft/types.ts';
import type { LogPosition, LogWrite } from '../types.ts';

/**
 * Checks that log writes obey Raft's rules, both before each write, where a violation is a bug, and when the log is
 * read back, where it is corruption. The object must not be used after it has thrown.
 */
export class LogSequence {
  /** The first index of each term, oldest first: `truncate` needs the term of the new last entry. */
  #terms: { readonly from: LogIndex; readonly term: Term }[] = [];
  #base: LogPosition = { index: asLogIndex(0), term: asTerm(0) };
  #lastIndex = asLogIndex(0);
  #hardState: HardState = { epoch: 0, term: asTerm(0), votedFor: null, commitIndex: asLogIndex(0) };

  /** The position before the first entry. */
  get base(): LogPosition {
    return this.#base;
  }

  get last(): LogPosition {
    return { index: this.#lastIndex, term: this.#lastTerm };
  }

  get nextIndex(): LogIndex {
    return asLogIndex(this.#lastIndex + 1);
  }

  get hardState(): HardState {
    return this.#hardState;
  }

  accept({ resetTo, truncateFrom, entries, hardState }: LogWrite): void {
    if (resetTo !== null) this.reset(resetTo);
    if (truncateFrom !== null) this.truncate(truncateFrom);
    for (const { index, term } of entries) this.append(index, term);
    if (hardState !== null) this.setHardState(hardState);
    this.endWrite();
  }

  /** Returns false if the write only changes the commit index. Any other change must be durable at once. */
  needsSync({ resetTo, truncateFrom, entries, hardState }: LogWrite): boolean {
    if (resetTo !== null || truncateFrom !== null || entries.length > 0) return true;
    if (hardState === null) return false;
    const { epoch, term, votedFor } = this.#hardState;
    return hardState.epoch !== epoch || hardState.term !== term || hardState.votedFor !== votedFor;
  }

  /** Removes all entries. The next one follows `base`. */
  reset(base: LogPosition): void {
    if (!isCount(base.index)) throw new Error(`a log cannot start after index ${base.index}`);
    if (!isCount(base.term)) throw new Error(`the term ${base.term} is invalid`);
    this.#terms = [];
    this.#base = base;
    this.#lastIndex = base.index;
  }

  truncate(from: LogIndex): void {
    if (!isCount(from) || from <= this.#base.index || from > this.#lastIndex + 1) {
      throw new Error(`a truncation at ${from} does not fit a log from ${this.#base.index + 1} to ${this.#lastIndex}`);
    }
    if (from <= this.#hardState.commitIndex) {
      throw new Error(`a truncation at ${from} would remove entries committed up to ${this.#hardState.commitIndex}`);
    }
    while ((this.#terms[this.#terms.length - 1]?.from ?? 0) >= from) this.#terms.pop();
    this.#lastIndex = asLogIndex(from - 1);
  }

  append(index: LogIndex, term: Term): void {
    if (index !== this.#lastIndex + 1 || !isCount(index))
      throw new Error(`entry ${index} follows entry ${this.#lastIndex}`);
    const lastTerm = this.#lastTerm;
    if (!isCount(term) || term === 0) throw new Error(`entry ${index} has the term ${term}`);
    if (term < lastTerm) throw new Error(`entry ${index} of term ${term} follows one of term ${lastTerm}`);
    if (term > lastTerm) this.#terms.push({ from: index, term });
    this.#lastIndex = index;
  }

  setHardState(next: HardState): void {
    const { term, votedFor } = this.#hardState;
    for (const number of [next.epoch, next.term, next.commitIndex]) {
      if (!isCount(number)) throw new Error(`${number} is not a valid epoch, term or index`);
    }
    if (next.term < term) throw new Error(`the term goes back from ${term} to ${next.term}`);
    if (next.term === term && votedFor !== null && next.votedFor !== votedFor) {
      throw new Error(`the vote of term ${term} changes from ${votedFor} to ${next.votedFor ?? 'none'}`);
    }
    this.#hardState = next;
  }

  endWrite(): void {
    if (this.#hardState.commitIndex > this.#lastIndex) {
      throw new Error(`entry ${this.#hardState.commitIndex} is committed, but the log ends at ${this.#lastIndex}`);
    }
  }

  get #lastTerm(): Term {
    return this.#terms[this.#terms.length - 1]?.term ?? this.#base.term;
  }
}
