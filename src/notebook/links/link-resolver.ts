import type { ChangeDesc, Text } from '@codemirror/state';
import type { WrittenLink } from '../../markdown/note-contents.ts';
import { walkRevisions, type VersionHistory } from '../../notes/revisions/versions.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { isLogWriter } from '../../notes/stamps/version-vector.ts';
import type { NoteView } from '../../notes/state/note.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { titleKey } from '../../notes/text/tags-and-links.ts';
import type { TextRange } from '../../notes/text/text-range.ts';
import { limits, type NoteId, type NoteTitles } from '../../notes/types.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import { linkTargets, pastRenames, type LinkOwner, type PastRename } from '../../text/link-owners.ts';
import { diffText } from '../../text/text-diff.ts';

/** When a change was committed, and when it was made by its author's clock. */
interface WritingTime {
  readonly index: number;
  readonly atMs: number;
  /** For a revision, the index of the next one. Link updates until then count as part of it. */
  readonly nextIndex?: number;
}

type Source = Pick<SearchableNote, 'note' | 'text'>;

/**
 * Decides where links lead, given the titles at one moment. A rename skips the links that visitors can see, and those in
 * the bin. Once another note has their title, only a link's age tells which of the two it means.
 */
export class LinkResolver {
  readonly #notes: Pick<NotesState, 'find'>;
  readonly #renames: ReadonlyMap<string, readonly PastRename[]>;
  readonly #owners: ReadonlyMap<string, LinkOwner>;
  readonly #binned: ReadonlySet<NoteId>;
  readonly #diffs = new WeakMap<Text, { readonly committed: Text; readonly changes: ChangeDesc }>();

  constructor(notes: Pick<NotesState, 'find'>, titles: readonly NoteTitles[]) {
    this.#notes = notes;
    this.#renames = pastRenames(titles);
    this.#owners = linkTargets(titles);
    this.#binned = new Set(titles.flatMap(({ note, deletedIndex }) => (deletedIndex === null ? [] : note)));
  }

  of(link: WrittenLink, source: Source): LinkOwner | undefined {
    const note = this.formerOwnerOf(link, source);
    return note === undefined ? this.ownerOf(titleKey(link.title)) : { note, isDeleted: this.#binned.has(note) };
  }

  /** Returns the note that each title key opens. Omits a title whose links lead to different notes, or to the bin. */
  commonOwners(links: readonly WrittenLink[], source: Source): Map<string, NoteId> {
    const found = links.map((link) => ({ key: titleKey(link.title), target: this.of(link, source) }));
    const owners = new Map(
      found.flatMap(({ key, target }) => (target?.isDeleted === false ? [[key, target.note]] : [])),
    );
    for (const { key, target } of found) if (owners.get(key) !== target?.note) owners.delete(key);
    return owners;
  }

  /** Returns the note that a new link with this title key leads to. */
  ownerOf(key: string): LinkOwner | undefined {
    return this.#owners.get(key);
  }

  /** Whether links with this title key may lead to different notes. */
  isReused(key: string): boolean {
    return this.#renames.get(key)?.some(({ note }) => note !== this.#owners.get(key)?.note) ?? false;
  }

  get isAnyReused(): boolean {
    return [...this.#renames.keys()].some((key) => this.isReused(key));
  }

  /** Returns undefined for a link that means whichever note its title opens now. */
  formerOwnerOf(link: WrittenLink, source: Source): NoteId | undefined {
    const key = titleKey(link.title);
    if (!this.isReused(key)) return undefined;
    const written = this.#writingTimeOf(link, source);
    // Offline changes reach the log in any order, and a revision can go on after a rename, so the clocks must agree.
    const predates = (rename: PastRename): boolean =>
      written !== null &&
      written.index < rename.index &&
      written.atMs <= this.#reusedAtMs(key, rename) &&
      (written.nextIndex ?? 0) <= this.#updatedFromIndex(key, rename);
    return this.#renames.get(key)?.find(predates)?.note;
  }

  /** Returns when the title began to open its present note, as far as the stamps still tell. */
  #reusedAtMs(key: string, { note, index }: PastRename): number {
    const titledAtMs = (each: NoteId): number | undefined => this.#notes.find(each)?.stamped()?.title.edit?.atMs;
    const owner = this.#owners.get(key)?.note;
    if (owner === undefined) return Infinity;
    const renamedAtMs = titledAtMs(note) ?? Infinity;
    const isLastRename = this.#notes.find(note)?.titles.at(-1)?.index === index;
    // The title that a note was created with has no time.
    return Math.max(titledAtMs(owner) ?? renamedAtMs, isLastRename ? renamedAtMs : 0);
  }

  /** Returns the log index from which links to its present note may have been rewritten to this title, or Infinity. */
  #updatedFromIndex(key: string, { note, index }: PastRename): number {
    const owner = this.#owners.get(key)?.note ?? note;
    const titles = owner === note ? [] : (this.#notes.find(owner)?.titles ?? []);
    const keys = titles.map(({ title }) => titleKey(title));
    const taken = titles.find((_, i) => keys[i] === key && keys.slice(0, i).some((each) => each !== ''));
    return Math.max(index, taken?.index ?? Infinity);
  }

  /** Returns null for a link that is not committed. */
  #writingTimeOf(link: WrittenLink, { note, text }: Source): WritingTime | null {
    const committed = this.#notes.find(note);
    const title = link.address ?? { from: link.from, to: link.from + '[['.length + link.title.length };
    const stamped = committed?.stamped() ?? null;
    if (committed === null || stamped === null) return null;
    const range =
      committed.text === text ? title : sameText(title, text, committed.text, this.#diff(text, committed.text));
    if (range === null) return null;
    const line = lastChangeAt(stamped, range.from);
    const revision = revisionBefore(committed.past(), range, line?.index ?? Infinity);
    return revision === null ? line : { ...revision, index: Math.max(revision.index, earliestIndexOf(committed)) };
  }

  #diff(text: Text, committed: Text): ChangeDesc {
    const known = this.#diffs.get(text);
    const changes = known?.committed === committed ? known.changes : diffText(text, committed);
    this.#diffs.set(text, { committed, changes });
    return changes;
  }
}

/**
 * Imported versions are numbered from 1, but no link has been in this group for longer than its note. The oldest title
 * tells how long that is, unless the note has forgotten earlier ones. Its own versions then date a link better.
 */
function earliestIndexOf(note: NoteView): number {
  const isImported = note.past().revisions.oldestIndex === 1;
  return isImported || note.titles.length < limits.titles ? (note.titles[0]?.index ?? 0) : 0;
}

function lastChangeAt({ text, runs }: StampedNote, position: number): WritingTime | null {
  const line = text.lineAt(position).number - 1;
  const [run] = runs.slice(line, line + 1);
  const logged = run?.stamp.logged ?? run?.stamp;
  return logged !== undefined && isLogWriter(logged.writer) ? { index: logged.step, atMs: run?.edit?.atMs ?? 0 } : null;
}

/**
 * Returns the revision that wrote a range, if its line was changed again in a later one, at `lineIndex`. Otherwise the
 * line's stamp is more precise.
 */
function revisionBefore(past: VersionHistory, written: TextRange, lineIndex: number): WritingTime | null {
  let range: TextRange | null = written;
  let nextIndex = Infinity;
  for (const { revision, after, before, back } of walkRevisions(past)) {
    range = sameText(range, after, before, back);
    if (range === null) return nextIndex <= lineIndex ? { ...revision, nextIndex } : null;
    nextIndex = revision.index;
  }
  // The range is older than the oldest revision that is kept.
  return nextIndex <= lineIndex ? { index: 0, atMs: 0, nextIndex } : null;
}

/** Maps a range from one text to another. Returns null if it has changed. */
function sameText(range: TextRange, text: Text, other: Text, changes: ChangeDesc): TextRange | null {
  const from = changes.mapPos(range.from, 1);
  const to = changes.mapPos(range.to, -1);
  return from < to && other.sliceString(from, to) === text.sliceString(range.from, range.to) ? { from, to } : null;
}
