import { stampedLinesOf } from '../../notes/stamps/stamped-note.ts';
import type { VersionAuthor } from '../../text/second-version.ts';
import type { EditorId } from '../../notes/types.ts';
import type { ConflictAuthors } from '../session/blended-words.ts';
import type { NoteSession } from '../session/note-session.ts';
import type { LaptopParts } from './notes-in-use.ts';

/** Names the two sides of a conflict that an editor's push causes. `visitor` is null for the laptop's own user. */
export function conflictAuthors(
  { self, notes, host }: Pick<LaptopParts, 'self' | 'notes' | 'host'>,
  session: NoteSession,
  visitor: string | null,
): ConflictAuthors {
  const signed = (name: string | null): VersionAuthor => ({ name: name ?? '?', time: host.localTime(host.now()) });
  const lastEditorAt = (position: number): EditorId => {
    const version = session.draft?.version ?? notes.find(session.note)?.stamped() ?? null;
    if (version === null) return self;
    const local = Math.min(position, session.text.length);
    const { head } = session.confirmedSelection({ anchor: local, head: local });
    const { number } = version.text.lineAt(Math.min(head, version.text.length));
    return stampedLinesOf(version, number - 1, number)[0]?.edit?.editor ?? self;
  };
  return {
    get own() {
      return signed(visitor ?? host.nameOf(self));
    },
    rival: (editor, position) => signed(host.nameOf(editor ?? lastEditorAt(position))),
  };
}
