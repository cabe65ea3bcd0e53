import type { SearchableNote } from '../../search/search-notes.ts';
import type { Clock } from '../../system/clock.ts';

/**
 * Iterates over notes until a deadline. Parsing thousands of notes after startup takes seconds, so windows show partial
 * results.
 */
export class DeadlineNoteIterator implements Iterable<SearchableNote> {
  readonly #notes: readonly SearchableNote[];
  readonly #isLate: () => boolean;
  #handedOut = 0;

  constructor(clock: Clock, notes: readonly SearchableNote[], withinMs: number) {
    const endMs = clock.awakeMs() + withinMs;
    this.#notes = notes;
    this.#isLate = () => clock.awakeMs() >= endMs;
  }

  get isComplete(): boolean {
    return this.#handedOut === this.#notes.length;
  }

  *[Symbol.iterator](): Iterator<SearchableNote> {
    for (const note of this.#notes) {
      if (this.#isLate()) return;
      this.#handedOut += 1;
      yield note;
    }
  }
}
