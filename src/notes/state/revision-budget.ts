import { countLeading } from '../../raft/binary-search.ts';
import type { LevelRules } from '../feature-levels.ts';
import type { Revisions } from '../revisions/revisions.ts';
import { limits } from '../types.ts';
import type { Note } from './note.ts';

/** The note with the lowest rank loses its oldest revision. Null if it has none. */
type Ranking = (revisions: Revisions) => number | null;

const largestFirst: Ranking = ({ bytes }) => (bytes === 0 ? null : -bytes);
const oldestFirst: Ranking = ({ oldestIndex }) => oldestIndex;

/**
 * Keeps the revisions of all notes, including the bin, within their budget. The largest history always gives way, so a
 * note never loses a revision while it uses no more than an equal share.
 */
export class RevisionBudget {
  #bytes = 0;
  #ranking = largestFirst;
  /** Sorted by rank, and then by note ID. */
  #queue: { readonly rank: number; readonly note: Note }[] = [];
  readonly #ranks = new Map<Note, number>();
  /** The notes that have changed since the last eviction. Ranking them only then keeps the queue off the keystroke path. */
  readonly #unranked = new Set<Note>();

  get isExceeded(): boolean {
    return this.#bytes > limits.revisionBytes;
  }

  add(note: Note): void {
    this.#bytes += note.revisions.bytes;
    this.#unranked.add(note);
  }

  remove(note: Note): void {
    this.#bytes -= note.revisions.bytes;
    this.#unranked.delete(note);
    this.#dequeue(note);
  }

  /** Updates the total after `note`'s revisions have changed from `before`, then evicts revisions until all fit. */
  changed(note: Note, before: Revisions, rules: LevelRules): void {
    this.#bytes -= before.bytes;
    this.add(note);
    while (this.isExceeded) {
      const first = this.#first(rules.evictsLargestHistory ? largestFirst : oldestFirst);
      if (first === undefined) return;
      this.#bytes -= first.revisions.bytes;
      first.dropOldestRevision(rules);
      this.add(first);
    }
  }

  #first(ranking: Ranking): Note | undefined {
    if (ranking !== this.#ranking) {
      for (const { note } of this.#queue) this.#unranked.add(note);
      this.#ranking = ranking;
      this.#queue = [];
      this.#ranks.clear();
    }
    for (const note of this.#unranked) {
      this.#dequeue(note);
      const rank = ranking(note.revisions);
      if (rank === null) continue;
      this.#queue.splice(this.#placeOf(note, rank), 0, { rank, note });
      this.#ranks.set(note, rank);
    }
    this.#unranked.clear();
    return this.#queue[0]?.note;
  }

  #dequeue(note: Note): void {
    const rank = this.#ranks.get(note);
    if (rank !== undefined) this.#queue.splice(this.#placeOf(note, rank), 1);
    this.#ranks.delete(note);
  }

  #placeOf({ id }: Note, rank: number): number {
    return countLeading(this.#queue.length, (place) => {
      const other = this.#queue[place];
      return other !== undefined && (other.rank === rank ? other.note.id < id : other.rank < rank);
    });
  }
}
