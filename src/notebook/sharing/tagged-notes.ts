import type { Text } from '@codemirror/state';
import { hasTag } from '../../markdown/tags/tag-names.ts';
import { TagReader } from '../../markdown/tags/tag-reader.ts';
import type { SearchableNote } from '../../search/search-notes.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import type { Clock } from '../../system/clock.ts';
import { SerialQueue } from '../../system/serial-queue.ts';
import { runInSlices } from '../../system/time-slices.ts';
import { localTexts, sliceMs } from '../catalog/local-texts.ts';
import type { NoteIndex } from '../catalog/note-index.ts';
import type { Documents, LocalNote } from '../editing/documents.ts';
import type { Redactions } from './redactions.ts';

export interface TaggedNotesOptions {
  readonly clock: Clock;
  readonly notes: Pick<NotesState, 'texts' | 'document'>;
  readonly documents: Pick<Documents, 'local' | 'arrivingNotes' | 'isArriving' | 'hasClient'>;
  readonly noteIndex: Pick<NoteIndex, 'withTags'>;
  readonly redactions: Pick<Redactions, 'forTags' | 'allForTags'>;
}

/** Finds the notes that have shared tags, whether they are shared yet or not. Tags inside remarks do not count. */
export class TaggedNotes {
  /**
   * Serialises all tag parsing, so that each result comes after the decisions about earlier edits. It also stops forty
   * visitors from delaying heartbeats by parsing the same long notes concurrently.
   */
  readonly reading = new SerialQueue();
  readonly #options: TaggedNotesOptions;
  readonly #readers = new WeakMap<LocalNote, TagReader>();

  constructor(options: TaggedNotesOptions) {
    this.#options = options;
  }

  /** Returns the text of the `candidates` (all notes by default), skipping missing and deleted ones. */
  textsOf(candidates?: readonly NoteId[]): SearchableNote[] {
    const { notes, documents } = this.#options;
    if (candidates === undefined) return localTexts(this.#options);
    return candidates.flatMap((note) => {
      const local = documents.local(note);
      const committed = notes.document(note);
      const exists = committed === null ? documents.isArriving(note) : local?.isDeleted !== true;
      const text = (local ?? committed)?.text;
      return exists && text !== undefined ? { note, title: '', text } : [];
    });
  }

  /** Maps each tag to the `candidates` that have it. The texts are at least as recent as this call. */
  withTags(tags: readonly string[], candidates?: readonly NoteId[]): Promise<Map<string, SearchableNote[]>> {
    if (tags.length === 0) return Promise.resolve(new Map<string, SearchableNote[]>());
    return this.reading.run(() => this.#withTags([...new Set(tags)], this.textsOf(candidates)));
  }

  /**
   * Returns an incremental reader for a note that is being edited. `NoteIndex` would reparse it in full after every
   * keystroke.
   */
  readerOf(session: LocalNote): TagReader {
    return this.#readers.getOrInsertComputed(session, () => new TagReader());
  }

  /** Returns which of `tags` occur in `text`, a version of this note. Must be called within `reading`. */
  async tagsIn(session: LocalNote, text: Text, tags: readonly string[]): Promise<string[]> {
    const { clock, redactions } = this.#options;
    const steps = this.readerOf(session).tagsAmong(await redactions.forTags(text), tags);
    return (await runInSlices(clock, steps, sliceMs, {})) ?? [];
  }

  async #withTags(tags: readonly string[], notes: readonly SearchableNote[]): Promise<Map<string, SearchableNote[]>> {
    const { documents, noteIndex, redactions } = this.#options;
    const found = new Map(tags.map((tag): [string, SearchableNote[]] => [tag, []]));
    const closed: SearchableNote[] = [];
    for (const each of notes) {
      const session = documents.hasClient(each.note) ? documents.local(each.note) : null;
      if (session === null) closed.push(each);
      else for (const tag of await this.tagsIn(session, each.text, tags)) found.get(tag)?.push(each);
    }
    const withAny = await noteIndex.withTags((keys) => tags.some((tag) => hasTag(keys, tag)), closed);
    const outsideRemarks = await redactions.allForTags(withAny);
    for (const [tag, open] of found) {
      const matches = await noteIndex.withTags((keys) => hasTag(keys, tag), outsideRemarks);
      const ids = new Set(matches.map(({ note }) => note));
      found.set(tag, open.concat(withAny.filter(({ note }) => ids.has(note))));
    }
    return found;
  }
}
