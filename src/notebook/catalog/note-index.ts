import type { Text } from '@codemirror/state';
import type { Backlink, MatchRange } from '../../api/notes/notes.ts';
import type { TagBranch, TagCount, TagResults } from '../../api/notes/tags.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import { findTagsAndLinksIncrementally } from '../../markdown/note-contents.ts';
import { hasTag } from '../../markdown/tags/tag-names.ts';
import { tagKey, titleKey, withParentTags } from '../../notes/text/tags-and-links.ts';
import type { NoteId } from '../../notes/types.ts';
import type { Clock } from '../../system/clock.ts';
import { runInSlices } from '../../system/time-slices.ts';
import { localTexts, sliceMs, type TextSources } from './local-texts.ts';
import { DeadlineNoteIterator } from './deadline-note-iterator.ts';

interface IndexEntry {
  /** The keys of all tags as they are written. */
  readonly tags: readonly string[];
  /** The spelling of each tag and its parents, by key, up to `maxCountedTags`. */
  readonly counted: ReadonlyMap<string, string>;
  /** See `TagsAndLinks`. */
  readonly colours: ReadonlySet<string> | undefined;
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
  readonly untagged: NoteId[];
}

/** Whether a tag should count even though it is only ever used as a colour. */
export type ColourTagPredicate = (tag: string) => boolean;

type NoteVisitor = (note: SearchableNote, entry: IndexEntry) => void;

const maxTags = 1_000;
/** Each level of `#a/b/c` is a separate tag, so without a limit one note could produce a 70 MB tree. */
const maxCountedTags = 10_000;

export interface NoteIndexOptions extends TextSources {
  readonly clock: Clock;
}

/** Indexes the tags and links in all notes. Notes are parsed on demand, so this adds no cost to startup or typing. */
export class NoteIndex {
  readonly #options: NoteIndexOptions;
  readonly #entries = new WeakMap<Text, IndexEntry>();
  /** The unindexed texts that `withExactTag` has ruled out, by tag. A headless member may never index them. */
  readonly #withoutTag = new Map<string, WeakSet<Text>>();

  constructor(options: NoteIndexOptions) {
    this.#options = options;
  }

  /** Returns the tags used in `among` (all notes by default), most used first. */
  async tags(countsColour: ColourTagPredicate, among?: ReadonlySet<NoteId>): Promise<TagCount[]> {
    const notes = localTexts(this.#options).filter(({ note }) => among?.has(note) ?? true);
    const { branches } = await this.#countTags(notes, countsColour);
    return Array.from(branches.values(), ({ tag, notes }) => ({ tag, notes }))
      .sort((a, b) => b.notes - a.notes || (a.tag < b.tag ? -1 : 1))
      .slice(0, maxTags);
  }

  /** Scans the most recently changed notes first, and stops at the next note once `withinMs` has elapsed. */
  async tree(withinMs: number, countsColour: ColourTagPredicate): Promise<TagResults['tags.tree']> {
    const notes = new DeadlineNoteIterator(this.#options.clock, localTexts(this.#options), withinMs);
    const { branches, untagged } = await this.#countTags(notes, countsColour);
    const tags: TagBranch[] = [];
    for (const branch of branches.values()) {
      const parent = branch.tag.slice(0, Math.max(0, branch.tag.lastIndexOf('/')));
      (branches.get(parent)?.children ?? tags).push(branch);
    }
    return { tags, untagged: untagged.length, isComplete: notes.isComplete };
  }

  async tagged(tag: string): Promise<NoteId[]> {
    const key = tagKey(tag);
    return (await this.withTags((tags) => hasTag(tags, key))).map(({ note }) => note);
  }

  /** Omits the notes that only have a tag below `key`. It is quick even before the notes are indexed. */
  async withExactTag(key: string): Promise<SearchableNote[]> {
    const candidates: SearchableNote[] = [];
    const spelling = new RegExp(key.replace(/\W/g, '.'), 'i');
    const without = this.#withoutTag.getOrInsertComputed(key, () => new WeakSet());
    await runInSlices(this.#options.clock, localTexts(this.#options).values(), sliceMs, {
      each: (note) => {
        const { text } = note;
        const tags = this.#entries.get(text)?.tags;
        if (tags?.includes(key) ?? (!without.has(text) && spelling.test(text.toString()))) candidates.push(note);
        else if (tags === undefined) without.add(text);
      },
    });
    return await this.withTags((tags) => tags.includes(key), candidates);
  }

  async untagged(countsColour: ColourTagPredicate): Promise<NoteId[]> {
    return (await this.#countTags(localTexts(this.#options), countsColour)).untagged;
  }

  /** Filters `notes` (all local texts by default) by their tags. */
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

  /** Returns each note's first link to any of the title `keys`. Searches all local texts by default. */
  async linksTo(keys: Pick<ReadonlySet<string>, 'has'>, notes?: readonly SearchableNote[]): Promise<Backlink[]> {
    const found: Backlink[] = [];
    await this.#visit(({ note, title }, { links }) => {
      let first: MatchRange | null = null;
      for (const [key, place] of links) if (keys.has(key) && (first === null || place[0] < first[0])) first = place;
      if (first !== null) found.push({ note, title, place: first });
    }, notes);
    return found;
  }

  async #countTags(notes: Iterable<SearchableNote>, countsColour: ColourTagPredicate): Promise<TagTally> {
    const branches = new Map<string, CountedTag>();
    const folders = new Set<string>();
    const withoutFolder: { readonly note: NoteId; readonly tags: readonly string[] }[] = [];
    await this.#visit(({ note }, { tags, counted, colours }) => {
      if (tags.length === (colours?.size ?? 0)) withoutFolder.push({ note, tags });
      for (const [tag, name] of counted) {
        if (colours?.has(tag) !== true || countsColour(tag)) folders.add(tag);
        const branch = branches.getOrInsert(tag, { tag, name, notes: 0, children: [] });
        branch.notes += 1;
        // The displayed spelling must not depend on which note was changed last.
        if (name < branch.name) branch.name = name;
      }
    }, notes);
    for (const tag of branches.keys()) if (!folders.has(tag)) branches.delete(tag);
    const untagged = withoutFolder.filter(({ tags }) => !tags.some((tag) => folders.has(tag)));
    return { branches, untagged: untagged.map(({ note }) => note) };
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
  const { tags, tagNames, colours, links } = yield* findTagsAndLinksIncrementally(text.toString());
  const places = links.map(({ title, from, to }) => [titleKey(title), [from, to]] as const);
  const counted = new Map(firstTagsWithParents(tagNames).map((name) => [tagKey(name), name]));
  // Clone the result, because a substring would keep the whole text in memory.
  return structuredClone({ tags, counted, colours: colours && new Set(colours), links: new Map(places.reverse()) });
}

function firstTagsWithParents(names: readonly string[]): string[] {
  const tags = new Set<string>();
  for (const name of names) {
    if (tags.size >= maxCountedTags) break;
    for (const tag of withParentTags([name])) tags.add(tag);
  }
  return [...tags];
}
