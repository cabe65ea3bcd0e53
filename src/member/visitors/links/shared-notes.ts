import type { Text } from '@codemirror/state';
import { attachmentsIn } from '../../../api/attachments/attachments.ts';
import type { SharedScope } from '../../../api/contract.ts';
import { hasTag, isWithin, renamedTag } from '../../../notes/markdown/tags/tag-names.ts';
import { TagReader } from '../../../notes/markdown/tags/tag-reader.ts';
import type { SearchableNote } from '../../../notes/search/search-notes.ts';
import type { NoteId } from '../../../notes/types.ts';
import { localTexts, sliceMs } from '../../cluster/catalog/local-texts.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import type { LocalNote } from '../../cluster/editing/documents.ts';
import { noClusterError } from '../../errors.ts';
import type { Lifecycle } from '../../lifecycle/lifecycle.ts';
import type { MemberRecord } from '../../shared/member-record.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { runInSlices } from '../../shared/time-slices.ts';
import type { SavedLink } from './links-file.ts';

type Sharing = Pick<SavedLink, 'cluster' | 'scope'>;

/**
 * Decides which notes a link shares. Each answer judges texts that are at least as new as the call. Read what
 * you want to send first, and then ask.
 *
 * All methods throw the errors of `Lifecycle.requireNotes`.
 */
export class SharedNotes {
  readonly #lifecycle: Pick<Lifecycle, 'requireNotes'>;
  readonly #record: Pick<MemberRecord, 'file'>;
  /** Forty visitors that read long notes side by side would delay the heartbeats, and parse each text forty times. */
  readonly #reading = new SerialQueue();
  readonly #readers = new WeakMap<LocalNote, TagReader>();
  readonly #attachments = new WeakMap<Text, readonly string[]>();

  constructor(lifecycle: Pick<Lifecycle, 'requireNotes'>, record: Pick<MemberRecord, 'file'>) {
    this.#lifecycle = lifecycle;
    this.#record = record;
  }

  /** A link never gives the notes of a cluster that this laptop has entered later. */
  partsOf({ cluster }: Sharing): ClusterParts {
    const { parts } = this.#lifecycle.requireNotes();
    if (cluster !== this.#record.file.cluster?.id) throw noClusterError();
    return parts;
  }

  /** Returns those of the `candidates` that the link shares. Absent: of all notes. */
  async among(link: Sharing, candidates?: readonly NoteId[]): Promise<Set<NoteId>> {
    return new Set((await this.#texts(link, candidates)).map(({ note }) => note));
  }

  /** Returns the names of the attachments in these notes. `VisitorEdits` ensures that a member has written each of them. */
  async attachmentsAmong(link: Sharing, candidates?: readonly NoteId[]): Promise<Set<string>> {
    const texts = await this.#texts(link, candidates);
    const { clock } = this.partsOf(link);
    const names = await this.#reading.run(() => runInSlices(clock, this.#attachmentsIn(texts), sliceMs, {}));
    return names ?? new Set();
  }

  /** Returns the reader for a note in which people type. The index of all notes would parse it whole after each keystroke. */
  readerOf(session: LocalNote): TagReader {
    const reader = this.#readers.get(session) ?? new TagReader();
    this.#readers.set(session, reader);
    return reader;
  }

  /** Returns the notes that the link would share in addition if the tag `from` were renamed. */
  async gainedByRenaming(link: Sharing, from: string, to: string): Promise<NoteId[]> {
    const { scope } = link;
    if (scope.type !== 'tag') return [];
    const becomesShared = (name: string): boolean => isWithin(renamedTag(name, from, to), scope.tag);
    const { noteIndex } = this.partsOf(link);
    const gained = await noteIndex.withTags((tags) => !hasTag(tags, scope.tag) && tags.some(becomesShared));
    return gained.map(({ note }) => note);
  }

  async #texts(link: Sharing, candidates: readonly NoteId[] | undefined): Promise<readonly SearchableNote[]> {
    const { scope } = link;
    const read = (): SearchableNote[] => textsOf(this.partsOf(link), narrowed(scope, candidates));
    if (scope.type !== 'tag') return read();
    return this.#reading.run(() => this.#withTag(this.partsOf(link), read(), scope.tag));
  }

  async #withTag(
    { clock, documents, noteIndex }: ClusterParts,
    notes: readonly SearchableNote[],
    tag: string,
  ): Promise<SearchableNote[]> {
    const found: SearchableNote[] = [];
    const closed: SearchableNote[] = [];
    for (const each of notes) {
      const session = documents.hasClient(each.note) ? documents.local(each.note) : null;
      const tags =
        session && (await runInSlices(clock, this.readerOf(session).tagsAmong(each.text, [tag]), sliceMs, {}));
      if (tags === null) closed.push(each);
      else if (tags.length > 0) found.push(each);
    }
    return found.concat(await noteIndex.withTags((tags) => hasTag(tags, tag), closed));
  }

  *#attachmentsIn(notes: readonly SearchableNote[]): Generator<void, Set<string>> {
    const all = new Set<string>();
    for (const { text } of notes) {
      // A part of a string would keep the whole string in memory.
      const names = this.#attachments.get(text) ?? structuredClone(attachmentsIn(text.toString()));
      this.#attachments.set(text, names);
      for (const name of names) all.add(name);
      yield;
    }
    return all;
  }
}

function narrowed(scope: SharedScope, candidates: readonly NoteId[] | undefined): readonly NoteId[] | undefined {
  switch (scope.type) {
    case 'lab':
      return [];
    case 'note':
      return candidates?.includes(scope.note) === false ? [] : [scope.note];
    case 'tag':
    case 'all':
      return candidates;
  }
}

/** Leaves out notes that do not exist or are in the bin. */
function textsOf(parts: ClusterParts, notes: readonly NoteId[] | undefined): SearchableNote[] {
  if (notes === undefined) return localTexts(parts);
  return notes.flatMap((note) => {
    const [local, committed] = [parts.documents.local(note), parts.notes.document(note)];
    const exists = committed === null ? parts.documents.isArriving(note) : local?.isDeleted !== true;
    const text = (local ?? committed)?.text;
    return exists && text !== undefined ? { note, title: '', text } : [];
  });
}
