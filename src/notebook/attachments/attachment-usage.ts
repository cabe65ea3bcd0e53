import { attachmentsIn } from '../../api/attachments/attachments.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import type { EditOutbox } from '../../storage/types.ts';
import type { Clock } from '../../system/clock.ts';
import { runInSlices } from '../../system/time-slices.ts';
import { collectReferences, referencesIn, referencesInHistory, type ReferenceScan } from './references.ts';
import { localTexts, sliceMs, type TextSources } from '../catalog/local-texts.ts';

export interface AttachmentUsageOptions {
  readonly clock: Clock;
  readonly notes: NotesState;
  readonly documents: TextSources['documents'];
  readonly outbox: Pick<EditOutbox, 'entries'>;
}

/** Determines which of the given attachments are in use. A scan stops as soon as it has found them all. */
export class AttachmentUsage {
  readonly #options: AttachmentUsageOptions;

  constructor(options: AttachmentUsageOptions) {
    this.#options = options;
  }

  /** Returns the candidates that appear in current notes, starting with the most recently changed note. */
  shown(candidates: Iterable<string>): Promise<Set<string>> {
    return collectReferences(this.#options.clock, this.#scanTexts(), new Set(candidates));
  }

  /** Returns the current notes that show any of the given attachments. */
  async showing(names: readonly string[]): Promise<NoteId[]> {
    if (names.length === 0) return [];
    const wanted = new Set(names);
    const notes: NoteId[] = [];
    await runInSlices(this.#options.clock, localTexts(this.#options).values(), sliceMs, {
      each: ({ note, text }) => {
        if (referencesIn(text).some((name) => wanted.has(name))) notes.push(note);
      },
    });
    return notes;
  }

  /** Returns the candidates that are referenced by notes, drafts, pending edits, revisions or the bin. */
  used(candidates: Iterable<string>): Promise<Set<string>> {
    return collectReferences(this.#options.clock, this.#scanEverything(), new Set(candidates));
  }

  /** Like `used`, but ignores drafts and pending edits. */
  committed(candidates: Iterable<string>): Promise<Set<string>> {
    return collectReferences(this.#options.clock, this.#scanHistory(), new Set(candidates));
  }

  *#scanTexts(): ReferenceScan {
    for (const { text } of localTexts(this.#options)) yield referencesIn(text);
  }

  *#scanEverything(): ReferenceScan {
    const { outbox } = this.#options;
    // Scan the outbox first, because its edits may move into the notes during the scan.
    for (const edits of [...outbox.entries().values()]) yield attachmentsIn(Buffer.from(edits).toString('latin1'));
    yield* this.#scanTexts();
    yield* this.#scanHistory();
  }

  *#scanHistory(): ReferenceScan {
    const { notes } = this.#options;
    yield* referencesInHistory(notes, [...notes.texts(), ...notes.deletedNotes()]);
  }
}
