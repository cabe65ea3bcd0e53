import { countLeading } from '../../raft/binary-search.ts';
import { Revisions } from '../revisions/revisions.ts';
import { limits } from '../types.ts';
import type { Note } from './note.ts';

/** Keeps the revisions of all notes, including the bin, within their budget. The log decides which is oldest, not a clock. */
export class RevisionBudget {
  #bytes = 0;
  /** The notes that have revisions, sorted by the log index of their oldest one. */
  readonly #queue: { readonly index: number; readonly note: Note }[] = [];

  get isExceeded(): boolean {
    return this.#bytes > limits.revisionBytes;
  }

  add(note: Note): void {
    this.#replace(note, Revisions.none, note.revisions);
  }

  remove(note: Note): void {
    this.#replace(note, note.revisions, Revisions.none);
  }

  /**
   * Updates the total after `note`'s revisions have changed from `before`, then evicts the oldest revisions across all
   * notes until they fit the budget.
   */
  changed(note: Note, before: Revisions): void {
    this.#replace(note, before, note.revisions);
    for (let oldest = this.#queue[0]; oldest !== undefined && this.isExceeded; oldest = this.#queue[0]) {
      const { revisions } = oldest.note;
      oldest.note.dropOldestRevision();
      this.#replace(oldest.note, revisions, oldest.note.revisions);
    }
  }

  #replace(note: Note, before: Revisions, after: Revisions): void {
    this.#bytes += after.bytes - before.bytes;
    const formerIndex = before.oldestIndex;
    const index = after.oldestIndex;
    if (index === formerIndex) return;
    if (formerIndex !== null) this.#queue.splice(this.#placeOf(note, formerIndex), 1);
    if (index !== null) this.#queue.splice(this.#placeOf(note, index), 0, { index, note });
  }

  /**
   * Finds a note's position in the queue by binary search. Ties, which only a forged snapshot can contain, are broken
   * by ID.
   */
  #placeOf({ id }: Note, index: number): number {
    return countLeading(this.#queue.length, (place) => {
      const other = this.#queue[place];
      return other !== undefined && (other.index === index ? other.note.id < id : other.index < index);
    });
  }
}
