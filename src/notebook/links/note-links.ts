import type { Backlink } from '../../api/notes/notes.ts';
import { findTagsAndLinksIncrementally, type WrittenLink } from '../../markdown/note-contents.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { linkOwners, targetsOf, type LinkOwner, type LinkTable } from '../../text/link-owners.ts';
import { titleKey } from '../../notes/text/tags-and-links.ts';
import type { NoteId, NoteTitles, TitleRecord } from '../../notes/types.ts';
import type { Clock } from '../../system/clock.ts';
import { runInSlices } from '../../system/time-slices.ts';
import type { Documents } from '../editing/documents.ts';
import { localTexts, sliceMs } from '../catalog/local-texts.ts';
import type { NoteIndex } from '../catalog/note-index.ts';
import { LinkResolver } from './link-resolver.ts';

export interface NoteLinksOptions {
  readonly clock: Clock;
  readonly notes: Pick<NotesState, 'texts' | 'document' | 'allTitles' | 'find'>;
  readonly documents: Pick<Documents, 'local' | 'arrivingNotes' | 'isArriving' | 'deletedNotes'>;
  readonly noteIndex: Pick<NoteIndex, 'linksTo'>;
}

/** A position in a note's local text. */
export interface LinkPlace {
  readonly note: NoteId;
  readonly at: number;
}

/** Stands for the log index of a change that is not committed yet. */
export const uncommitted = Number.MAX_SAFE_INTEGER;

/** Resolves links between the notes that this laptop shows, including its drafts and pending changes. */
export class NoteLinks {
  readonly #options: NoteLinksOptions;

  constructor(options: NoteLinksOptions) {
    this.#options = options;
  }

  /**
   * Returns the note that a link to `title` leads to, which may be in the bin. Someone may be typing, so `place` stands for
   * the nearest link with this title.
   */
  async resolve(title: string, place?: LinkPlace): Promise<LinkOwner | undefined> {
    const key = titleKey(title);
    const texts = localTexts(this.#options);
    const resolver = this.#resolver(texts);
    const source = texts.find(({ note }) => note === place?.note);
    if (place === undefined || source === undefined || !resolver.isReused(key)) return resolver.ownerOf(key);
    const distanceOf = ({ from, to }: WrittenLink): number => Math.max(0, from - place.at, place.at - to + 1);
    const links = (await this.#linksIn(source)).filter((link) => titleKey(link.title) === key);
    const [nearest] = links.sort((a, b) => distanceOf(a) - distanceOf(b));
    return nearest === undefined ? resolver.ownerOf(key) : resolver.of(nearest, source);
  }

  /** Returns the note that each title key opens in one note. Omits a title whose links lead to different notes. */
  async ownersIn(note: NoteId): Promise<Map<string, NoteId>> {
    const texts = localTexts(this.#options);
    const source = texts.find((each) => each.note === note);
    const links = source === undefined ? [] : await this.#linksIn(source);
    if (source === undefined || links.length === 0) return new Map();
    return this.#resolver(texts).commonOwners(links, source);
  }

  /** Returns where the links of all notes lead. */
  async table(): Promise<LinkTable> {
    const texts = localTexts(this.#options);
    const titles = this.titles(texts);
    const owners = linkOwners(titles);
    const resolver = new LinkResolver(this.#options.notes, titles);
    const targets = targetsOf(owners);
    if (!resolver.isAnyReused) return { targets };
    const linking = await this.#options.noteIndex.linksTo({ has: (key) => resolver.isReused(key) }, texts);
    const sources = new Set(linking.map(({ note }) => note));
    const exceptions = [];
    for (const source of texts.filter(({ note }) => sources.has(note))) {
      const links = (await this.#linksIn(source)).filter(({ title }) => resolver.isReused(titleKey(title)));
      const own = resolver.commonOwners(links, source);
      for (const title of new Set(links.map((link) => titleKey(link.title)))) {
        const note = own.get(title);
        if (note !== owners.get(title)) exceptions.push({ source: source.note, title, note: note ?? null });
      }
    }
    return { targets, ...(exceptions.length > 0 && { exceptions }) };
  }

  /** Returns the links in other notes that open `target`. */
  async backlinks(target: NoteId): Promise<Backlink[]> {
    const texts = localTexts(this.#options);
    const local = texts.find(({ note }) => note === target);
    const own = new Set((local === undefined ? [] : this.#titlesOf(local).titles).map(({ title }) => titleKey(title)));
    let resolver: LinkResolver | undefined;
    // Resolving titles means reading every note's, so only do it if some link uses one of this note's titles.
    const mayOpenTarget = (key: string): boolean =>
      own.has(key) && ((resolver ??= this.#resolver(texts)).ownerOf(key)?.note === target || resolver.isReused(key));
    const others = texts.filter(({ note }) => note !== target);
    const candidates = await this.#options.noteIndex.linksTo({ has: mayOpenTarget }, others);
    if (![...own].some((key) => resolver?.isReused(key))) return candidates;
    const linking = new Set(candidates.map(({ note }) => note));
    const found: Backlink[] = [];
    for (const source of others.filter(({ note }) => linking.has(note))) {
      const opensTarget = (link: WrittenLink): boolean =>
        own.has(titleKey(link.title)) && resolver?.of(link, source)?.note === target;
      const link = (await this.#linksIn(source)).find(opensTarget);
      if (link !== undefined) found.push({ note: source.note, title: source.title, place: [link.from, link.to] });
    }
    return found;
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

  #resolver(texts: readonly SearchableNote[]): LinkResolver {
    return new LinkResolver(this.#options.notes, this.titles(texts));
  }

  async #linksIn({ text }: SearchableNote): Promise<readonly WrittenLink[]> {
    const steps = findTagsAndLinksIncrementally(text.toString());
    return (await runInSlices(this.#options.clock, steps, sliceMs, {}))?.links ?? [];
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
