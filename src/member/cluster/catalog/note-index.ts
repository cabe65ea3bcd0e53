import type { Text } from '@codemirror/state';
import type { Backlink, MatchRange, TagCount } from '../../../api/notes/notes.ts';
import type { SearchableNote } from '../../../notes/search/search-notes.ts';
import { tagsAndLinksInSteps } from '../../../notes/markdown/note-contents.ts';
import { tagKey, titleKey, withParentTags } from '../../../notes/text/tags-and-links.ts';
import type { NoteId } from '../../../notes/types.ts';
import type { LaptopClock } from '../../../system/clock.ts';
import { runInSlices } from '../../shared/time-slices.ts';
import { localTexts, sliceMs, type TextSources } from './local-texts.ts';

interface IndexEntry {
  readonly tags: readonly string[];
  /** The first link to each title key. */
  readonly links: ReadonlyMap<string, MatchRange>;
}

type NoteVisitor = (note: SearchableNote, entry: IndexEntry) => void;

const maximumTags = 1_000;

export interface NoteIndexOptions extends TextSources {
  readonly clock: LaptopClock;
}

/** The tags and links of all notes. A text is read at the first question about it, so starting and typing cost nothing. */
export class NoteIndex {
  readonly #options: NoteIndexOptions;
  readonly #entries = new WeakMap<Text, IndexEntry>();

  constructor(options: NoteIndexOptions) {
    this.#options = options;
  }

  /** Returns the most used tags first. */
  async tags(): Promise<TagCount[]> {
    const counts = new Map<string, number>();
    await this.#visit((_note, { tags }) => {
      for (const tag of tags) counts.set(tag, (counts.get(tag) ?? 0) + 1);
    });
    return Array.from(counts, ([tag, notes]) => ({ tag, notes }))
      .sort((a, b) => b.notes - a.notes || (a.tag < b.tag ? -1 : 1))
      .slice(0, maximumTags);
  }

  async tagged(tag: string): Promise<NoteId[]> {
    const key = tagKey(tag);
    const found: NoteId[] = [];
    await this.#visit(({ note }, { tags }) => {
      if (tags.includes(key)) found.push(note);
    });
    return found;
  }

  /** Returns the first link of each note to a title with one of the keys. `notes`: the local texts, unless given. */
  async linksTo(keys: Pick<ReadonlySet<string>, 'has'>, notes?: readonly SearchableNote[]): Promise<Backlink[]> {
    const found: Backlink[] = [];
    await this.#visit(({ note, title }, { links }) => {
      let first: MatchRange | null = null;
      for (const [key, place] of links) if (keys.has(key) && (first === null || place[0] < first[0])) first = place;
      if (first !== null) found.push({ note, title, place: first });
    }, notes);
    return found;
  }

  async #visit(visit: NoteVisitor, notes: readonly SearchableNote[] = localTexts(this.#options)): Promise<void> {
    await runInSlices(this.#options.clock, this.#visitInSteps(visit, notes), sliceMs, {});
  }

  *#visitInSteps(visit: NoteVisitor, notes: readonly SearchableNote[]): Generator<void, void> {
    for (const note of notes) {
      const entry = this.#entries.get(note.text) ?? (yield* entryOf(note.text));
      this.#entries.set(note.text, entry);
      visit(note, entry);
      yield;
    }
  }
}

function* entryOf(text: Text): Generator<void, IndexEntry> {
  const { tags, links } = yield* tagsAndLinksInSteps(text.toString());
  const places = links.map(({ title, from, to }) => [titleKey(title), [from, to]] as const);
  // A part of a string would keep the whole string in memory.
  return structuredClone({ tags: withParentTags(tags), links: new Map(places.reverse()) });
}
