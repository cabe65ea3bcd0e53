import { ChangeSet } from '@codemirror/state';
import type { Events } from '../../api/contract.ts';
import { remoteClientId } from '../../sync/session/local-document.ts';
import { DuplicateRestores, type EditSource } from '../../text/duplicate-restores.ts';
import type { NoteId } from '../../notes/types.ts';
import { ApiError } from '../../rpc/errors.ts';
import type { MemberEvents } from '../../rpc/member-events.ts';
import type { Clock } from '../../system/clock.ts';
import type { Documents, LocalNote } from './documents.ts';

export interface DuplicateRestoreWatcherOptions {
  readonly clock: Clock;
  readonly self: string;
  readonly documents: Pick<Documents, 'local' | 'edit'>;
  readonly memberEvents: Pick<MemberEvents, 'documentChanged'>;
}

interface Watched {
  readonly duplicateRestores: DuplicateRestores;
  /** The version of the local text that `duplicateRestores` has reached. */
  version: number;
  isRestoring: boolean;
}

/**
 * Removes the duplicate when this laptop and another restore the same text concurrently. The removal is an ordinary
 * edit, so it needs no feature level.
 */
export class DuplicateRestoreWatcher {
  readonly #options: DuplicateRestoreWatcherOptions;
  /** Each entry lives as long as its note's session. */
  readonly #watched = new WeakMap<LocalNote, Watched>();
  readonly stop: () => void;

  constructor(options: DuplicateRestoreWatcherOptions) {
    this.#options = options;
    this.stop = options.memberEvents.documentChanged.listen((event) => this.#changed(event));
  }

  /** Starts watching a note from its current text. Without this call, watching starts after the first change. */
  watch(note: NoteId): void {
    const session = this.#options.documents.local(note);
    if (session !== null && !this.#watched.has(session)) this.#begin(session);
  }

  /** Treats the edit that `restore` makes synchronously as restoring a version. The note must be in use. */
  restoring<Result>(note: NoteId, restore: () => Result): Result {
    const session = this.#options.documents.local(note);
    const watched = session === null ? undefined : this.#watched.get(session);
    if (watched !== undefined) watched.isRestoring = true;
    try {
      return restore();
    } finally {
      if (watched !== undefined) watched.isRestoring = false;
    }
  }

  #begin(session: LocalNote): void {
    const { version } = session.position();
    this.#watched.set(session, { duplicateRestores: new DuplicateRestores(session.text), version, isRestoring: false });
  }

  #changed(event: Events['document']): void {
    const session = this.#options.documents.local(event.note);
    if (event.type !== 'updates' || session === null) return;
    const watched = this.#watched.get(session);
    if (watched?.version !== event.fromVersion) return this.#begin(session);
    for (const { clientId, changes } of event.updates) {
      const remote = event.by === undefined || event.by === this.#options.self ? 'merge' : 'other';
      const own = watched.isRestoring ? 'restore' : 'own';
      const source: EditSource = clientId === remoteClientId ? remote : own;
      watched.version += 1;
      const after = watched.version === session.position().version ? session.text : undefined;
      watched.duplicateRestores.edited(ChangeSet.fromJSON(changes), source, this.#options.clock.dateMs(), after);
    }
    // Deferred, because the notes must not be modified while they are reporting a change.
    queueMicrotask(() => void this.#deleteSecondCopies(event.note, session));
  }

  async #deleteSecondCopies(note: NoteId, session: LocalNote): Promise<void> {
    const { documents } = this.#options;
    const watched = this.#watched.get(session);
    if (documents.local(note) !== session || watched?.version !== session.position().version) return;
    const splices = watched.duplicateRestores.takeSecondCopies().map((range) => ({ ...range, insert: '' }));
    try {
      if (splices.length > 0) await documents.edit(note, splices, null);
    } catch (error) {
      // The disk is full or the note was deleted, so both copies remain.
      if (!(error instanceof ApiError)) throw error;
    }
  }
}
