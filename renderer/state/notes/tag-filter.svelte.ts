import type { MemberConnection } from '../../client/rpc.ts';
import { NoteQuery } from './note-query.svelte.ts';

interface ActiveFilter {
  readonly tag: string;
  readonly query: NoteQuery<{ readonly notes: readonly string[] }>;
}

/** Limits the list of notes to one tag. */
export class TagFilter {
  readonly #connection: MemberConnection;
  #active = $state.raw<ActiveFilter | null>(null);

  constructor(connection: MemberConnection) {
    this.#connection = connection;
  }

  get active(): ActiveFilter | null {
    return this.#active;
  }

  /** Null shows all notes. */
  set(tag: string | null): void {
    const connection = this.#connection;
    this.#active?.query.stop();
    this.#active =
      tag === null ? null : { tag, query: new NoteQuery(connection, () => connection.call('tags.notes', { tag })) };
  }
}
