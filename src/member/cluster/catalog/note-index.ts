import type { Text } from '@codemirror/state';
import type { Backlink, MatchRange } from '../../../api/notes/notes.ts';
import type { TagBranch, TagCount, TagResults } from '../../../api/notes/tags.ts';
import type { SearchableNote } from '../../../notes/search/search-notes.ts';
import { tagsAndLinksInSteps } from '../../../notes/markdown/note-contents.ts';
import { hasTag } from '../../../notes/markdown/tags/tag-names.ts';
import { tagKey, titleKey, withParentTags } from '../../../notes/text/tags-and-links.ts';
import type { NoteId } from '../../../notes/types.ts';
import type { LaptopClock } from '../../../system/clock.ts';
import { runInSlices } from '../../shared/time-slices.ts';
import { localTexts, sliceMs, type TextSources } from './local-texts.ts';
import { TimedNotes } from './timed-notes.ts';

interface IndexEntry {
  /** The keys of all tags as they are written. */
  readonly tags: readonly string[];
  /** The spellings of the first tags and of their parents, by key. */
  readonly counted: ReadonlyMap<string, string>;
  /** The first link to each title key. */
  readonly links: ReadonlyMap<string, MatchRange>;
}

interface CountedTag extends TagBranch {
  name: string;
  notes: number;
  readonly children: TagBranch[];
}

interface TagTally {
  readonly branches: ReadonlyMap<string, CountedTag>;
  /** A number of notes. */
  readonly untagged: number;
}

type NoteVisitor = (note: SearchableNote, entry: IndexEntry) => void;

const maximumTags = 1_000;
/** Each level of `#a/b/c` is a tag with a name of its own, so one note could make a tree of 70 MB. */
const mostCountedTags = 10_000;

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
    const { branches } = await this.#countTags(localTexts(this.#options));
    return Array.from(branches.values(), ({ tag, notes }) => ({ tag, notes }))
      .sort((a, b) => b.notes - a.notes || (a.tag < b.tag ? -1 : 1))
      .slice(0, maximumTags);
  }

  /** Reads the last changed notes first, and begins no further note after `withinMs`. */
  async tree(withinMs: number): Promise<TagResults['tags.tree']> {
    const notes = new TimedNotes(this.#options.clock, localTexts(this.#options), withinMs);
    const { branches, untagged } = await this.#countTags(notes);
    const tags: TagBranch[] = [];
    for (const branch of branches.values()) {
      const parent = branch.tag.slice(0, Math.max(0, branch.tag.lastIndexOf('/')));
      (branches.get(parent)?.children ?? tags).push(branch);
    }
    return { tags, untagged, isComplete: notes.isComplete };
  }

  /** `tag` null: returns the notes without any tag. */
  async tagged(tag: string | null): Promise<NoteId[]> {
    const key = tag === null ? null : tagKey(tag);
    return (await this.withTags((tags) => (key === null ? tags.length === 0 : hasTag(tags, key)))).map(
      ({ note }) => note,
    );
  }

  /** Returns the notes whose tags pass a test. `notes`: the local texts, unless given. */
  async withTags(
    passes: (tags: IndexEntry['tags']) => boolean,
    notes?: readonly SearchableNote[],
  ): Promise<SearchableNote[]> {
    const found: SearchableNote[] = [];
    await this.#visit((note, { tags }) => {
      if (passes(tags)) found.push(note);
    }, notes);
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

  async #countTags(notes: Iterable<SearchableNote>): Promise<TagTally> {
    const branches = new Map<string, CountedTag>();
    let untagged = 0;
    await this.#visit((_note, { counted }) => {
      if (counted.size === 0) untagged += 1;
      for (const [tag, name] of counted) {
        const branch = branches.get(tag) ?? { tag, name, notes: 0, children: [] };
        branches.set(tag, branch);
        branch.notes += 1;
        // The shown spelling must not depend on the note that was changed last.
        if (name < branch.name) branch.name = name;
      }
    }, notes);
    return { branches, untagged };
  }

  async #visit(visit: NoteVisitor, notes: Iterable<SearchableNote> = localTexts(this.#options)): Promise<void> {
    await runInSlices(this.#options.clock, this.#visitInSteps(visit, notes), sliceMs, {});
  }

  *#visitInSteps(visit: NoteVisitor, notes: Iterable<SearchableNote>): Generator<void, void> {
    for (const note of notes) {
      const entry = this.#entries.get(note.text) ?? (yield* entryOf(note.text));
      this.#entries.set(note.text, entry);
      visit(note, entry);
      yield;
    }
  }
}

function* entryOf(text: Text): Generator<void, IndexEntry> {
  const { tags, tagNames, links } = yield* tagsAndLinksInSteps(text.toString());
  const places = links.map(({ title, from, to }) => [titleKey(title), [from, to]] as const);
  const counted = new Map(firstTagsWithParents(tagNames).map((name) => [tagKey(name), name]));
  // A part of a string would keep the whole string in memory.
  return structuredClone({ tags, counted, links: new Map(places.reverse()) });
}

function firstTagsWithParents(names: readonly string[]): string[] {
  const tags = new Set<string>();
  for (const name of names) {
    if (tags.size >= mostCountedTags) break;
    for (const tag of withParentTags([name])) tags.add(tag);
  }
  return [...tags];
}
