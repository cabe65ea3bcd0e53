import { limits } from '../types.ts';
import type { Note } from './note.ts';

/**
 * Limits the edits that all notes keep for rebasing. Otherwise, every note would keep its last edits for ever, and they would soon
 * be larger than the texts. The notes that were unchanged for longest lose theirs; a late edit of such a note is merged by line.
 */
export class HistoryBudget {
  readonly #sizes = new Map<Note, number>();
  #total = 0;

  count(note: Note): void {
    this.#total += note.historySize - (this.#sizes.get(note) ?? 0);
    this.#sizes.set(note, note.historySize);
  }

  remove(note: Note): void {
    this.#total -= this.#sizes.get(note) ?? 0;
    this.#sizes.delete(note);
  }

  /** Frees a tenth of the budget at once, so that few edits pay for the sorting. */
  enforce(): void {
    if (this.#total <= limits.historySize) return;
    const notes = [...this.#sizes.keys()].sort((a, b) => a.changedIndex - b.changedIndex || (a.id < b.id ? -1 : 1));
    for (const note of notes) {
      if (this.#total <= 0.9 * limits.historySize) return;
      note.forgetHistory();
      this.remove(note);
    }
  }
}
