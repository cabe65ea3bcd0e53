import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { NoteId } from '../../notes/types.ts';
import { parsePendingCommands } from '../session/listed-commands.ts';
import { decodeJson, type OutboxEntries } from '../session/outbox-records.ts';

/**
 * After a crash, the log on disk can be ahead of the outbox. This keeps the versions that the saved edits were made on
 * while the log is replayed, so that the edits can be checked against what they have missed.
 */
export class ReplayedBases {
  readonly #notes: Pick<NotesState, 'document' | 'find'>;
  /** The version of each note that its saved edits apply to. */
  readonly #versions = new Map<NoteId, number>();
  readonly #bases = new Map<NoteId, StampedNote>();

  constructor(notes: Pick<NotesState, 'document' | 'find'>, entries: OutboxEntries) {
    this.#notes = notes;
    for (const [key, entry] of entries) {
      const saved = key.includes('/') ? null : parsePendingCommands(decodeJson(entry));
      if (saved?.commands.some(({ type }) => type === 'edit-note') === true) this.#versions.set(key, saved.version);
    }
  }

  get bases(): ReadonlyMap<NoteId, StampedNote> {
    return this.#bases;
  }

  /** Call this before each command of a note is applied. */
  beforeChange(note: NoteId): void {
    const version = this.#versions.get(note);
    const base =
      version !== undefined && version === this.#notes.document(note)?.version
        ? (this.#notes.find(note)?.stamped() ?? null)
        : null;
    if (base !== null) this.#bases.set(note, base);
  }
}
