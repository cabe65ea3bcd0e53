import type { Day } from '../../api/shared/calendar.ts';
import { dayOfTitle } from '../../markdown/agenda/written-dates.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { titleKey } from '../../notes/text/tags-and-links.ts';
import type { NoteId } from '../../notes/types.ts';
import type { Documents } from '../editing/documents.ts';

interface TitleIndexOptions {
  readonly notes: Pick<NotesState, 'allTitles' | 'find' | 'document'>;
  readonly documents: Pick<Documents, 'local' | 'waitingNotes' | 'noteChanged'>;
}

/**
 * Indexes the titles that notes have given up, and those that they have only on this laptop, by title key. Every new note
 * and rename asks about them, and reading all notes each time would make thousands of new notes take quadratic time.
 * Also indexes the titles that are dates, so that opening a day does not read all notes either.
 */
export class TitleIndex {
  readonly #options: TitleIndexOptions;
  readonly #former = new NotesByKey();
  readonly #uncommitted = new NotesByKey();
  readonly #days = new NotesByKey();
  /** The notes to read before the next answer, or null for all. */
  #stale: Set<NoteId> | null = null;

  constructor(options: TitleIndexOptions) {
    this.#options = options;
    options.documents.noteChanged.listen((note) => this.changed(note));
  }

  /** Call this when a command has changed or erased a note. */
  changed(note: NoteId): void {
    this.#stale?.add(note);
  }

  /** Call this when a snapshot has replaced the notes, or the outbox has been restored. */
  reset(): void {
    this.#stale = null;
  }

  /** Whether any note has given up one of these keys, in the log or on this laptop. Includes the notes in the bin. */
  wasTitle(keys: Iterable<string>): boolean {
    this.#refresh();
    return [...keys].some((key) => this.#former.has(key));
  }

  /** Returns the note that has this title only on this laptop or in its drafts. */
  uncommittedTakerOf(key: string): NoteId | undefined {
    this.#refresh();
    return this.#uncommitted.latest(key);
  }

  /** Returns the former titles that uncommitted changes have given to a note, each with that note. */
  uncommittedReuses(): Map<string, NoteId> {
    this.#refresh();
    const fewer = this.#former.size < this.#uncommitted.size ? this.#former : this.#uncommitted;
    const reuses = new Map<string, NoteId>();
    for (const key of fewer.keys()) {
      const taker = this.#uncommitted.latest(key);
      if (taker !== undefined && this.#former.has(key)) reuses.set(key, taker);
    }
    return reuses;
  }

  /** Returns the notes whose title is this day, or once was, in any spelling. Includes the notes in the bin. */
  notesOfDay(date: Day): NoteId[] {
    this.#refresh();
    return this.#days.notesOf(date);
  }

  #refresh(): void {
    const { notes, documents } = this.#options;
    if (this.#stale === null) {
      this.#former.clear();
      this.#uncommitted.clear();
      this.#days.clear();
    }
    const stale = this.#stale ?? [...notes.allTitles().map(({ note }) => note), ...documents.waitingNotes()];
    this.#stale = new Set();
    for (const note of stale) this.#read(note);
  }

  #read(note: NoteId): void {
    const { notes, documents } = this.#options;
    const logged = notes.find(note)?.titles.map(({ title }) => title) ?? [];
    const local = documents.local(note);
    const title = local?.title ?? logged.at(-1);
    const givenUp = [...logged.slice(-1), ...(local?.titles ?? [])].filter((each) => each !== title);
    this.#former.set(note, [...logged.slice(0, -1), ...givenUp].map(titleKey));
    const key = titleKey(local?.title ?? '');
    const isUncommitted = key !== '' && key !== titleKey(notes.document(note)?.title ?? '');
    this.#uncommitted.set(note, isUncommitted ? [key] : []);
    const all = [...logged, ...(local?.titles ?? []), local?.title ?? ''];
    this.#days.set(
      note,
      all.flatMap((each) => dayOfTitle(titleKey(each)) ?? []),
    );
  }
}

class NotesByKey {
  readonly #notes = new Map<string, Set<NoteId>>();
  readonly #keys = new Map<NoteId, readonly string[]>();

  get size(): number {
    return this.#notes.size;
  }

  keys(): Iterable<string> {
    return this.#notes.keys();
  }

  has(key: string): boolean {
    return this.#notes.has(key);
  }

  /** Returns the note that got this key last. */
  latest(key: string): NoteId | undefined {
    return this.notesOf(key).at(-1);
  }

  notesOf(key: string): NoteId[] {
    return [...(this.#notes.get(key) ?? [])];
  }

  set(note: NoteId, keys: readonly string[]): void {
    for (const key of this.#keys.get(note) ?? []) {
      if (keys.includes(key)) continue;
      this.#notes.get(key)?.delete(note);
      if (this.#notes.get(key)?.size === 0) this.#notes.delete(key);
    }
    for (const key of keys) this.#notes.getOrInsertComputed(key, () => new Set()).add(note);
    if (keys.length === 0) this.#keys.delete(note);
    else this.#keys.set(note, keys);
  }

  clear(): void {
    this.#notes.clear();
    this.#keys.clear();
  }
}
