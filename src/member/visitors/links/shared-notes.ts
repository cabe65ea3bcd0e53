import type { Text } from '@codemirror/state';
import { attachmentsIn } from '../../../api/attachments/attachments.ts';
import type { SharedScope } from '../../../api/contract.ts';
import type { SearchableNote } from '../../../notes/search/search-notes.ts';
import type { NoteId } from '../../../notes/types.ts';
import { sliceMs } from '../../cluster/catalog/local-texts.ts';
import type { ClusterParts } from '../../cluster/cluster-parts.ts';
import { noClusterError } from '../../errors.ts';
import type { Lifecycle } from '../../lifecycle/lifecycle.ts';
import type { MemberRecord } from '../../shared/member-record.ts';
import { runInSlices } from '../../shared/time-slices.ts';
import type { VisitLink } from './links-file.ts';

/**
 * Decides which notes a link shares. Each answer judges texts that are at least as new as the call. Read what
 * you want to send first, and then ask.
 *
 * All methods throw the errors of `Lifecycle.requireNotes`.
 */
export class SharedNotes {
  readonly #lifecycle: Pick<Lifecycle, 'requireNotes'>;
  readonly #record: Pick<MemberRecord, 'file'>;
  readonly #attachments = new WeakMap<Text, readonly string[]>();

  constructor(lifecycle: Pick<Lifecycle, 'requireNotes'>, record: Pick<MemberRecord, 'file'>) {
    this.#lifecycle = lifecycle;
    this.#record = record;
  }

  /** A link never gives the notes of a cluster that this laptop has entered later. */
  partsOf({ cluster }: VisitLink): ClusterParts {
    const { parts } = this.#lifecycle.requireNotes();
    if (cluster !== this.#record.file.cluster?.id) throw noClusterError();
    return parts;
  }

  /** Returns those of the `candidates` that the link shares. Absent: of all notes. */
  async among(link: VisitLink, candidates?: readonly NoteId[]): Promise<Set<NoteId>> {
    return new Set((await this.#texts(link, candidates)).map(({ note }) => note));
  }

  /** Returns the names of the attachments in these notes. `VisitorEdits` ensures that each is from a member, or a photo of the link. */
  async attachmentsAmong(link: VisitLink, candidates?: readonly NoteId[]): Promise<Set<string>> {
    const texts = await this.#texts(link, candidates);
    const { clock, sharing } = this.partsOf(link);
    const names = await sharing.tagged.reading.run(() => runInSlices(clock, this.#attachmentsIn(texts), sliceMs, {}));
    return names ?? new Set();
  }

  /** Changes when the note loses the tag of the link: see `Decisions`. */
  roundOf(link: VisitLink, note: NoteId): number {
    return this.partsOf(link).sharing.decisions.roundOf({ visit: link.keys.id }, note);
  }

  async #texts(link: VisitLink, candidates: readonly NoteId[] | undefined): Promise<readonly SearchableNote[]> {
    const { scope, keys } = link;
    const { sharing } = this.partsOf(link);
    if (scope.type !== 'tag')
      return sharing.tagged
        .textsOf(narrowed(scope, candidates))
        .filter(({ note }) => !sharing.held.wasInBin(keys.id, note));
    const withTag = await sharing.notesFor({ visit: keys.id, tag: scope.tag }, candidates);
    return withTag.filter(({ note }) => sharing.decisions.isShared({ visit: keys.id, waits: true }, note));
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

function narrowed(
  scope: Exclude<SharedScope, { type: 'tag' }>,
  candidates: readonly NoteId[] | undefined,
): readonly NoteId[] | undefined {
  switch (scope.type) {
    case 'lab':
      return [];
    case 'note':
      return candidates?.includes(scope.note) === false ? [] : [scope.note];
    case 'all':
      return candidates;
  }
}
