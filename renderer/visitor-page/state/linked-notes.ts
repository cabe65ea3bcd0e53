import { titleKey } from '../../../src/notes/text/tags-and-links.ts';
import { failureCode } from '../../client/failure.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import type { NoteListState } from '../../state/notes/note-list-state.svelte.ts';

/**
 * Finds the notes that links open. Only the host knows, because an older namesake may not be shared, so the page asks it
 * in advance for the time when it is out of reach.
 */
export class LinkedNotes {
  readonly #connection: Pick<MemberConnection, 'call'>;
  readonly #notes: Pick<NoteListState, 'find'>;
  /** By the linking note, and then by title key. */
  readonly #known = new Map<string, ReadonlyMap<string, string>>();
  #shown: string | null = null;

  constructor(connection: Pick<MemberConnection, 'call' | 'onConnected'>, notes: Pick<NoteListState, 'find'>) {
    this.#connection = connection;
    this.#notes = notes;
    connection.onConnected(() => {
      if (this.#shown !== null) this.prepare(this.#shown);
    });
  }

  /** Call this when a note is shown. */
  prepare(note: string): void {
    this.#shown = note;
    this.#connection.call('links.targets', { note }).then(
      ({ targets }) => this.#known.set(note, new Map(targets.map((target) => [target.title, target.note]))),
      () => undefined, // the next connection asks again
    );
  }

  /** Returns undefined if the link leads to no shared note. Throws MemberError if that is unknown. */
  async targetOf(title: string, note: string, at: number): Promise<string | undefined> {
    try {
      return (await this.#connection.call('links.targets', { title, note, at })).targets[0]?.note;
    } catch (error) {
      const known = failureCode(error) === 'disconnected' ? this.#known.get(note)?.get(titleKey(title)) : undefined;
      const listed = known === undefined ? null : this.#notes.find(known);
      if (listed === null || titleKey(listed.title) !== titleKey(title)) throw error;
      return listed.note;
    }
  }
}
