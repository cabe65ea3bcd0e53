/** Duplicates a note, and pins or deletes many notes. */
import { withSuffix } from '../../../src/notes/text/names.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { NoteListState } from '../notes/note-list-state.svelte.ts';
import type { OpenNotes } from '../sync/open-notes.ts';

interface DuplicateSources {
  readonly connection: Pick<MemberConnection, 'call'>;
  readonly notes: Pick<NoteListState, 'create'>;
  readonly openNotes: Pick<OpenNotes, 'sessionOf'>;
}

/** These changes share one write to the disk. Keystrokes would have to queue behind more. */
const notesAtOnce = 16;

/** Returns the ID of the copy, which is then open. The copy has a title of its own, so links stay with the original. */
export async function duplicateNote({ connection, notes, openNotes }: DuplicateSources, note: string): Promise<string> {
  const { title, text } = await connection.call('notes.read', { note, local: true });
  const { list, notes: words } = i18n.messages;
  return notes.create(withSuffix(title || words.untitled, list.copySuffix), openNotes.sessionOf(note)?.text ?? text);
}

/** Changes all notes, also if some fail. Returns the changed ones, and throws the first failure if there are none. */
export async function changeEach(
  notes: readonly string[],
  change: (note: string) => Promise<unknown>,
): Promise<readonly string[]> {
  const changed: string[] = [];
  const failures: unknown[] = [];
  const attempt = (note: string): Promise<number> =>
    change(note).then(
      () => changed.push(note),
      (error: unknown) => failures.push(error),
    );
  for (let start = 0; start < notes.length; start += notesAtOnce)
    await Promise.all(notes.slice(start, start + notesAtOnce).map(attempt));
  if (changed.length === 0 && failures.length > 0) throw failures[0];
  return changed;
}
