import type { Backlink } from '../../api/notes/notes.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { linkOwners, linkTargets, type LinkOwner } from '../../text/link-owners.ts';
import { titleKey } from '../../notes/text/tags-and-links.ts';
import type { NoteId, NoteTitles, TitleRecord } from '../../notes/types.ts';
import type { Documents } from '../editing/documents.ts';
import { localTexts } from '../catalog/local-texts.ts';
import type { NoteIndex } from '../catalog/note-index.ts';

export interface NoteLinksOptions {
  readonly notes: Pick<NotesState, 'texts' | 'document' | 'allTitles' | 'find'>;
  readonly documents: Pick<Documents, 'local' | 'arrivingNotes' | 'isArriving' | 'deletedNotes' | 'waitingNotes'>;
  readonly noteIndex: Pick<NoteIndex, 'linksTo'>;
}

/** Stands for the log index of a change that is not committed yet. */
export const uncommitted = Number.MAX_SAFE_INTEGER;

/** Resolves links between the notes that this laptop shows, including its drafts and pending changes. */
export class NoteLinks {
  readonly #options: NoteLinksOptions;
  /** Every new note asks `wasTitle`, and normalising is most of its cost. */
  readonly #keys = new WeakMap<TitleRecord, string>();

  constructor(options: NoteLinksOptions) {
    this.#options = options;
  }

  /** Returns the note that a link to `title` leads to, which may be in the bin. */
  resolve(title: string): LinkOwner | undefined {
    return linkTargets(this.titles()).get(titleKey(title));
  }

  /** Returns the note that each title key opens. */
  owners(): Map<string, NoteId> {
    return linkOwners(this.titles());
  }

  /** Returns the links in other notes that open `target`. */
  async backlinks(target: NoteId): Promise<Backlink[]> {
    const texts = localTexts(this.#options);
    let owners: ReadonlyMap<string, NoteId> | undefined;
    // Resolving titles means reading every note's, so only do it if some link uses one of this note's titles.
    const local = texts.find(({ note }) => note === target);
    const own = new Set((local === undefined ? [] : this.#titlesOf(local).titles).map(({ title }) => titleKey(title)));
    const opensTarget = (key: string): boolean =>
      own.has(key) && (owners ??= linkOwners(this.titles(texts))).get(key) === target;
    return (await this.#options.noteIndex.linksTo({ has: opensTarget }, texts)).filter(({ note }) => note !== target);
  }

  /** Returns the titles of `texts` and of the notes in the bin. */
  titles(texts: readonly SearchableNote[] = localTexts(this.#options)): NoteTitles[] {
    const { notes, documents } = this.#options;
    const deleting = documents.deletedNotes().map((note) => {
      const title = documents.local(note)?.title ?? notes.document(note)?.title ?? '';
      return { ...this.#titlesOf({ note, title }), deletedIndex: uncommitted };
    });
    const binned = notes.allTitles().filter((each) => each.deletedIndex !== null && !documents.isArriving(each.note));
    return [...texts.map((each) => this.#titlesOf(each)), ...deleting, ...binned];
  }

  /** Returns the titles of one note, or null if it is new or in the bin. */
  titlesOf(note: NoteId): NoteTitles | null {
    const { notes, documents } = this.#options;
    const title = documents.local(note)?.title ?? notes.document(note)?.title;
    return title === undefined ? null : this.#titlesOf({ note, title });
  }

  /** A quick test for whether any note has given up one of these title keys. */
  wasTitle(keys: ReadonlySet<string>): boolean {
    const { notes, documents } = this.#options;
    const renaming = documents.waitingNotes().flatMap((note) => {
      const title = documents.local(note)?.title ?? null;
      return title === null ? [] : this.#titlesOf({ note, title });
    });
    const hadOne = ({ titles }: NoteTitles): boolean =>
      titles.some((held, i) => i < titles.length - 1 && keys.has(this.#keyOf(held)));
    return renaming.some(hadOne) || notes.allTitles().some(hadOne);
  }

  #keyOf(held: TitleRecord): string {
    let key = this.#keys.get(held);
    if (key === undefined) this.#keys.set(held, (key = titleKey(held.title)));
    return key;
  }

  /** Includes uncommitted local titles. At feature level 1, all titles are equally old. */
  #titlesOf({ note, title }: Pick<SearchableNote, 'note' | 'title'>): NoteTitles {
    const titles = this.#options.notes.find(note)?.titles ?? [];
    const waiting = (each: string): TitleRecord => ({ title: each, index: uncommitted });
    const isUnlogged = (each: string): boolean => each !== title && !titles.some((held) => held.title === each);
    const former = (this.#options.documents.local(note)?.titles ?? []).filter(isUnlogged).map(waiting);
    const all = titles.at(-1)?.title === title ? titles : [...titles, waiting(title)];
    return { note, titles: all.toSpliced(-1, 0, ...former), deletedIndex: null };
  }
}
