/** A draft replays an edit that was never acknowledged. Only the log that it was sent to can tell whether the original arrived. */
import { sameEdit, type EditRef } from '../../notes/stamps/lines.ts';
import { withReceipts } from '../../notes/stamps/receipts.ts';
import type { RepeatedEdit } from '../../notes/stamps/repeated-edits.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { EditorId, NoteId } from '../../notes/types.ts';

type Log = Pick<NotesState, 'find'>;

/** Identifies an editor's last accepted edit. Its time matters, because an outdated outbox or another epoch can reuse its sequence number. */
export function lastAcceptedEdit(note: NoteId, editor: EditorId, log: Log): EditRef {
  const found = log.find(note);
  return { editor, sequence: found?.lastAccepted(editor) ?? 0, atMs: found?.lastEditAtMs(editor) ?? 0 };
}

/** Returns the replayed edits whose originals `log` has accepted. */
export function arrivedEdits(replayed: readonly RepeatedEdit[], note: NoteId, log: Log): EditRef[] {
  return replayed.map(({ edit }) => edit).filter((edit) => sameEdit(edit, lastAcceptedEdit(note, edit.editor, log)));
}

/** Records that `version` includes these edits. A merge with a replay of them then keeps the version's later changes to their lines. */
export function withArrivals(version: StampedNote, edits: readonly EditRef[]): StampedNote {
  return edits.length === 0 ? version : { ...version, repeated: withReceipts(version.repeated, edits) };
}
