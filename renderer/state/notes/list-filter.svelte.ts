import type { SearchHit } from '../../../src/api/contract.ts';
import { isOnlyHere } from '../../../src/api/notes/holders.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { NoteQuery } from './note-query.svelte.ts';

/** A null `tag` selects untagged notes, and `only-here` those with a change or a file that no other laptop has. */
export type ListScope =
  | { readonly type: 'tag'; readonly tag: string | null }
  | { readonly type: 'search'; readonly text: string }
  | { readonly type: 'only-here' };

/** The notes in a scope. For a search, each has its hit, best first. */
type ScopedNotes = ReadonlyMap<string, SearchHit | null>;

interface ActiveFilter {
  readonly scope: ListScope;
  readonly query: NoteQuery<ScopedNotes>;
}

/** Filters the note list by a tag, a search, or what only this laptop has. */
export class ListFilter {
  /** Set until the note list has taken the focus. */
  wantsFocus = $state(false);
  readonly #connection: MemberConnection;
  #active = $state.raw<ActiveFilter | null>(null);

  constructor(connection: MemberConnection) {
    this.#connection = connection;
  }

  get active(): ActiveFilter | null {
    return this.#active;
  }

  /** The tag whose notes the list shows. */
  get tag(): string | null {
    return this.#active?.scope.type === 'tag' ? this.#active.scope.tag : null;
  }

  /** Null shows all notes. */
  set(scope: ListScope | null): void {
    this.#active?.query.stop();
    // Who has a note can change while the note does not.
    const alsoOn = scope?.type === 'only-here' ? (['status', 'images', 'files'] as const) : [];
    this.#active = scope && {
      scope,
      query: new NoteQuery(this.#connection, () => notesIn(scope, this.#connection), { alsoOn }),
    };
  }

  /** Clears a tag filter that would hide `note`. Search results remain until the user closes them. */
  makeRoomFor(note: string): void {
    if (this.#active?.scope.type === 'tag' && this.#active.query.answer?.has(note) === false) this.set(null);
  }
}

/** Returns null if a later search has cancelled this one. */
async function notesIn(scope: ListScope, connection: MemberConnection): Promise<ScopedNotes | null> {
  if (scope.type === 'tag') {
    const { notes } = await connection.call('tags.notes', { tag: scope.tag, colours: false });
    return byNote(notes.map((note) => [note, null]));
  }
  if (scope.type === 'only-here') {
    const [{ notes }, status, withFiles] = await Promise.all([
      connection.call('notes.list', {}),
      connection.call('status', {}),
      connection.call('files.onlyHere', {}),
    ]);
    const withChanges = notes.filter((line) => isOnlyHere(line, status)).map(({ note }) => note);
    return byNote([...withChanges, ...withFiles.notes].map((note) => [note, null]));
  }
  const { hits } = await connection.call('search', { text: scope.text, operators: true, all: true });
  return hits && byNote(hits.map((hit) => [hit.line.note, hit]));
}

const byNote = (entries: readonly (readonly [string, SearchHit | null])[]): ScopedNotes => new Map(entries);
