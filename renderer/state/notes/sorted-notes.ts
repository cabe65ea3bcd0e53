import type { NoteLine } from '../../../src/api/contract.ts';
import { linesByNote, updateNoteList, type ListChange } from './note-list.ts';

/** The result of sorting, which is shared until a note may have moved. */
interface NoteOrder {
  readonly lines: readonly NoteLine[];
  readonly byNote: ReadonlyMap<string, NoteLine>;
  /** The latest time among all notes except the newest, and whether any of them has a time from a clock that is ahead. */
  readonly others: { readonly atMs: number; readonly hasClockAhead: boolean };
}

/**
 * An immutable list of notes, most recently changed first. Typing repeatedly updates the newest note without moving it,
 * so its row is stored separately and can be replaced in constant time.
 */
export class SortedNotes {
  /** The current line of the note with the latest time. */
  readonly newest: NoteLine | undefined;
  readonly #order: NoteOrder;

  /** `lines` must be sorted already. */
  static of(lines: readonly NoteLine[]): SortedNotes {
    const newest = lines.length === 0 ? undefined : lines.reduce((a, b) => (b.changedAtMs > a.changedAtMs ? b : a));
    const others = { atMs: -Infinity, hasClockAhead: false };
    for (const line of lines) {
      if (line === newest) continue;
      others.atMs = Math.max(others.atMs, line.changedAtMs);
      others.hasClockAhead ||= line.isClockAhead === true;
    }
    return new SortedNotes({ lines, byNote: linesByNote(lines), others }, newest);
  }

  private constructor(order: NoteOrder, newest: NoteLine | undefined) {
    this.#order = order;
    this.newest = newest;
  }

  /** The lines as of the last sort. Their order, titles, pins and days are current, but other fields of the newest note may not be. */
  get order(): readonly NoteLine[] {
    return this.#order.lines;
  }

  lines(): readonly NoteLine[] {
    return this.order.map((line) => (line.note === this.newest?.note ? this.newest : line));
  }

  find(note: string): NoteLine | undefined {
    return note === this.newest?.note ? this.newest : this.#order.byNote.get(note);
  }

  with(changes: readonly ListChange[]): SortedNotes {
    const changed = changes.flatMap(({ notes }) => notes);
    const keepsOrder =
      changes.every(({ deleted }) => deleted.length === 0) && changed.every((line) => this.#staysInPlace(line));
    return keepsOrder
      ? new SortedNotes(this.#order, changed.at(-1) ?? this.newest)
      : SortedNotes.of(updateNoteList(this.lines(), ...changes));
  }

  #staysInPlace(after: NoteLine): boolean {
    const before = this.newest;
    if (before?.note !== after.note) return false;
    if (before.title !== after.title || before.pinned !== after.pinned || dayOf(before) !== dayOf(after)) return false;
    const { others } = this.#order;
    const both = [before, after];
    const isLatest = both.every((line) => line.changedAtMs > others.atMs && !line.dated && !line.isClockAhead);
    // The place of a note with a wrong time depends on the order in which the others arrived.
    const arrivesAsBefore = before.waiting === after.waiting && before.changedIndex === after.changedIndex;
    return isLatest && (!others.hasClockAhead || arrivesAsBefore);
  }
}

const dayOf = ({ changedAtMs }: NoteLine): number => new Date(changedAtMs).setHours(0, 0, 0, 0);
