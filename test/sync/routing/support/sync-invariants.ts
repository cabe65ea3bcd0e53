import assert from 'node:assert/strict';
import type { Text } from '@codemirror/state';
import type { NoteSession } from '../../../../src/sync/session/note-session.ts';
import { decodeDraft, encodeDraft } from '../../../../src/notes/stamps/encoding.ts';
import { stampedLinesOf, type StampedNote } from '../../../../src/notes/stamps/stamped-note.ts';
import { hasSeen, isLogWriter, stampKey } from '../../../../src/notes/stamps/version-vector.ts';
import type { NotesState } from '../../../../src/notes/state/state-machine.ts';

type Session = Pick<NoteSession, 'note' | 'text' | 'base' | 'draft' | 'waitingEdits'>;

/**
 * The sync layer's own invariants. A simulation checks them as it goes, so that it fails at the step that breaks one
 * rather than at a word that is missing much later. Requires feature level 2.
 */
export class SyncInvariants {
  readonly #checked = new WeakSet<StampedNote>();
  /** The text seen for each combination of line and stamp, across all laptops. */
  readonly #lines = new Map<string, string>();

  check(laptop: string, notes: NotesState, sessions: Iterable<Session>): void {
    for (const session of sessions) {
      const { note, draft } = session;
      const committed = notes.find(note)?.text;
      const broken = brokenInSession(session, committed) ?? (draft && this.#brokenInDraft(note, draft.version));
      if (broken !== null) assert.fail(`Broken on ${laptop} in note ${note}: ${broken}`);
    }
  }

  #brokenInDraft(note: string, version: StampedNote): string | null {
    if (this.#checked.has(version)) return null;
    this.#checked.add(version);
    if (decodeDraft(encodeDraft(version))?.text.eq(version.text) !== true) return 'a saved draft can be read again';
    const lines = stampedLinesOf(version);
    if (new Set(lines.map(({ id }) => id)).size !== version.text.lines) return 'every line has an ID of its own';
    for (const { id, stamp, text } of lines) {
      if (!hasSeen(version.vector, stamp)) return 'a version vector includes the stamps of all its lines';
      // After a recovery, two logs can use the same stamp.
      if (isLogWriter(stamp.writer)) continue;
      const key = `${note} ${id} ${stampKey(stamp)}`;
      if ((this.#lines.get(key) ?? text) !== text) return 'a stamp always identifies the same text of a line';
      this.#lines.set(key, text);
    }
    return null;
  }
}

function brokenInSession({ text, base, draft, waitingEdits }: Session, committed: Text | undefined): string | null {
  if (draft !== null && base !== null) return 'an edit waits for the log or for a draft, never for both';
  if (base !== null && committed?.eq(base.text) === false) return 'waiting edits are rebased over every committed edit';
  const start = draft?.version.text ?? base?.text ?? committed ?? text;
  const expected = waitingEdits.reduce((before, { changes }) => changes.apply(before), start);
  return expected.eq(text) ? null : 'the local text is the draft or committed text plus the waiting edits';
}
