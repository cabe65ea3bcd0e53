/** Duplicates a note, and pins or deletes many notes. */
import { withSuffix } from '../../../src/notes/text/names.ts';
import type { Carried } from '../../../src/notes/whole-note.ts';
import type { MemberConnection } from '../../client/rpc.ts';
import { i18n } from '../../i18n/i18n.svelte.ts';
import type { SharesState } from '../notes/shares-state.svelte.ts';
import type { OpenNotes } from '../../session/open-notes.ts';

interface DuplicateSources {
  readonly connection: Pick<MemberConnection, 'call'>;
  readonly openNotes: Pick<OpenNotes, 'sessionOf'>;
  readonly shares: Pick<SharesState, 'allows'>;
}

/** The batch size. A batch shares one disk write, and a larger one would delay keystrokes. */
const notesAtOnce = 16;

/**
 * Returns the contents for a duplicate, or null if the user declines to share it with visitors. It gets a different
 * title, so that links still point to the original.
 */
export async function duplicateOf(sources: DuplicateSources, note: string): Promise<Carried<'copy'> | null> {
  const { connection, openNotes, shares } = sources;
  const original = await connection.call('notes.read', { note, local: true });
  const { list, notes: words } = i18n.messages;
  const title = withSuffix(original.title || words.untitled, list.copySuffix);
  const text = openNotes.sessionOf(note)?.text ?? original.text;
  return (await shares.allows({ type: 'new-notes', notes: [{ title, text }] })) ? { title, text } : null;
}

/**
 * Applies `change` to every note, even if some fail. Returns those that succeeded, or throws the first error if none
 * did.
 */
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
