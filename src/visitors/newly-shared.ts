/** Wraps the API methods that can expose notes to visitors, so that their results list those notes. */
import type { NewlyShared } from '../api/contract.ts';
import type { NoteId } from '../notes/types.ts';
import type { Sharing } from '../notebook/sharing/sharing.ts';
import type { Lifecycle } from '../lifecycle/lifecycle.ts';
import type { Client, Handlers } from '../rpc/server/rpc.ts';

type SharingHandler<Parameters, Result> = (params: Parameters, client: Client) => Result | Promise<Result>;

export function withSharedNoteReporting(handlers: Handlers, lifecycle: Pick<Lifecycle, 'readyCluster'>): Handlers {
  function naming<Parameters extends object, Result extends NewlyShared>(
    handler: SharingHandler<Parameters, Result>,
  ): SharingHandler<Parameters, Result> {
    return (params, client) => {
      const sharing = lifecycle.readyCluster?.parts.sharing;
      if (sharing === undefined || sharing.links.all().length === 0) return handler(params, client);
      const only = 'note' in params && typeof params.note === 'string' ? [params.note] : undefined;
      return withSharedNotes(sharing, only, () => handler(params, client));
    };
  }
  return {
    ...handlers,
    'notes.create': naming(handlers['notes.create']),
    'notes.edit': naming(handlers['notes.edit']),
    'notes.append': naming(handlers['notes.append']),
    'notes.import': naming(handlers['notes.import']),
    'backup.import': naming(handlers['backup.import']),
    'found.add': naming(handlers['found.add']),
    'bin.restore': naming(handlers['bin.restore']),
    'history.restore': naming(handlers['history.restore']),
    'tags.add': naming(handlers['tags.add']),
    'tags.move': naming(handlers['tags.move']),
    'tags.rename': naming(handlers['tags.rename']),
    'tags.undo': naming(handlers['tags.undo']),
  };
}

/**
 * Adds the newly shared notes to a call's result. If the call affects many notes, the list may include some that a
 * concurrent call shared.
 */
async function withSharedNotes<Result extends NewlyShared>(
  sharing: Sharing,
  only: readonly NoteId[] | undefined,
  work: () => Result | Promise<Result>,
): Promise<Result> {
  const before = new Set(sharedWithoutTag(sharing, only));
  const shared = new Set<NoteId>();
  const stopListening = sharing.ownEdits.shared.listen((note) => {
    if (only?.includes(note) ?? true) shared.add(note);
  });
  try {
    const result = await work();
    await sharing.tagged.reading.idle();
    for (const note of sharedWithoutTag(sharing, only)) if (!before.has(note)) shared.add(note);
    return shared.size === 0 ? result : { ...result, shared: [...shared].sort() };
  } finally {
    stopListening();
  }
}

/** Returns the notes shared by links to a single note or to all notes. */
function sharedWithoutTag({ links, tagged }: Sharing, only: readonly NoteId[] | undefined): NoteId[] {
  const scopes = links.all().map(({ scope }) => scope);
  const single = scopes.flatMap((scope) =>
    scope.type === 'note' && (only?.includes(scope.note) ?? true) ? scope.note : [],
  );
  return tagged.textsOf(scopes.some(({ type }) => type === 'all') ? only : single).map(({ note }) => note);
}
