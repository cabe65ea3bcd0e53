/** Reads the result of `NoteSession.toSave` after a restart. */
import { ChangeSet, Text } from '@codemirror/state';
import { cancelsOutAfter } from '../../notes/stamps/cancelled-edits.ts';
import { covers, type VersionVector } from '../../notes/stamps/version-vector.ts';
import type { EditRef } from '../../notes/stamps/lines.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { AcceptedEdit, EditorId, NoEffectReason, NoteId, ThreadChanges } from '../../notes/types.ts';
import { isRecord, parsePendingCommands } from './listed-commands.ts';
import { remoteClientId } from './local-document.ts';
import { recordReceivedUpdate, parseReceivedUpdates, type ReceivedUpdates } from './received-updates.ts';
import { SessionDraft } from './session-draft.ts';
import { PendingCommands } from './pending-commands.ts';
import { PositionalEdits } from './positional-edits.ts';

/** The part of the state machine that sessions need. Notes in the bin can be open too. */
export type SessionNotes = Pick<NotesState, 'document' | 'find' | 'lastSequence'>;

/** Rejected edits. `text` is what they inserted, and should be shown to the user. */
export interface LostEdits {
  readonly reason: NoEffectReason | 'damaged';
  readonly text: string;
}

export interface SavedSession {
  readonly note: NoteId;
  /** Only used if nothing is saved, so readers of archived edits need not know it. */
  readonly editor: EditorId;
  /** The result of `toSave`, or null. May also have `base`: the version and the text of `NoteSession.base`. */
  readonly saved: unknown;
  /**
   * If true, edits with a saved base wait for a line-by-line merge, and a draft is kept until the laptop has checked
   * the committed version vector. Otherwise, as when reading archived edits, the edits are rebased and a draft that the
   * committed note covers is dropped.
   */
  readonly willSend?: boolean;
  /** If true, edits based on a later version of the note are reported as lost, so the result is never `behind`. */
  readonly mustOpen?: boolean;
  /** The text that the saved edits apply to, if known. Edits that must not be rebased then stay on it: see `needsDraft`. */
  readonly baseText?: Text | undefined;
}

export interface SessionParts {
  readonly waiting: PendingCommands;
  /** The text of the note at `waiting.version`. */
  readonly confirmed: Text;
  readonly received: readonly ReceivedUpdates[];
  readonly draft?: SessionDraft;
  readonly needsLineMerge?: boolean;
  /** The session is behind the log, and must begin a draft before it does anything else. */
  readonly needsDraft?: boolean;
}

export type UnopenedSession =
  | { readonly type: 'no-note' }
  /** The saved edits need `version`, which the log has not reached after a restart. Open the note again later. */
  | { readonly type: 'behind'; readonly version: number };

type RestoredSession = SessionParts & { readonly type: 'open'; readonly lost: LostEdits | null };

export function restoreSession(state: SessionNotes, options: SavedSession): RestoredSession | UnopenedSession {
  const { note, editor, saved = null, willSend = false, mustOpen = false, baseText } = options;
  const waiting = PendingCommands.restore(saved);
  const present = state.find(note);
  let received = parseReceivedUpdates(saved);
  const draft = savedDraft(saved);
  if (waiting !== null && draft !== null) {
    const parts = { waiting, draft, received, confirmed: draft.version.text };
    return { type: 'open', ...(willSend ? parts : withoutCoveredDraft(state, parts)), lost: null };
  }
  if (present === null) {
    if (waiting?.has('create-note') !== true) return { type: 'no-note' };
    return { type: 'open', waiting, confirmed: Text.empty, received, lost: null };
  }
  const { version, text } = present;
  // Sequence numbers that never reached the log must be reused, because the note doesn't accept gaps.
  const startAnew = (owner: EditorId, lost: LostEdits | null): RestoredSession => {
    const fresh = new PendingCommands(note, owner, version, state.lastSequence(note, owner));
    return { type: 'open', waiting: fresh, confirmed: text, received, lost };
  };
  if (waiting?.note !== note) return startAnew(editor, saved === null ? null : { reason: 'damaged', text: '' });
  const changes = waiting.changes();
  if (waiting.version > version) {
    if (!mustOpen) return { type: 'behind', version: waiting.version };
    waiting.skipTo(version, null);
    return { type: 'open', waiting, confirmed: text, received, lost: changes && lostEdits('base-too-old', changes) };
  }

  const giveUp = (reason: LostEdits['reason']): RestoredSession =>
    startAnew(waiting.editor, changes === null ? null : lostEdits(reason, changes));
  const lastSequence = state.lastSequence(note, waiting.editor);
  // An idle note's outbox entry can be thousands of edits out of date.
  if (waiting.isEmpty && received.length === 0) return startAnew(waiting.editor, null);
  const missed = present.history(waiting.version);
  if (lastSequence > waiting.lastSequence && isOlderCopy(state, waiting, missed)) return giveUp('damaged');
  const base = missed === null || willSend ? savedBase(saved, waiting) : null;
  if (base !== null) {
    waiting.settledUpTo(lastSequence);
    return { type: 'open', waiting, confirmed: base, received, needsLineMerge: true, lost: null };
  }
  let lost: LostEdits | null = null;
  if (missed === null) {
    const isCommitted = waiting.isSoleEdit && isSentEditAccepted(state, waiting, missed);
    // Only the edits depend on the missing history. Titles, pins and closed threads are still sent.
    if (changes !== null && !isCommitted) lost = lostEdits('base-too-old', changes);
    waiting.skipTo(version, null);
    waiting.reuseNumbersAfter(lastSequence);
  } else {
    const lengthBefore = missed[0] === undefined ? text.length : ChangeSet.fromJSON(missed[0].changes).length;
    if (changes !== null && changes.length !== lengthBefore) return giveUp('damaged');
    if (baseText !== undefined && !canRebase(waiting, missed, baseText))
      return { type: 'open', waiting, confirmed: baseText, received, needsDraft: true, lost: null };
    for (const edit of missed) {
      const meant = waiting.applied(edit, ChangeSet.fromJSON(edit.changes));
      if (meant.type === 'remote')
        received = recordReceivedUpdate(received, { clientId: remoteClientId, changes: meant.edit.changes });
    }
  }
  waiting.settledUpTo(lastSequence);
  return { type: 'open', waiting, confirmed: text, received, lost };
}

/** Returns the text that saved edits insert, or the whole text of a draft. Returns null if there are none or they are invalid. */
export function unsentText(saved: unknown): string | null {
  if (savedDraft(saved) !== null) return savedText(saved);
  const changes = PendingCommands.restore(saved)?.changes() ?? null;
  return changes === null ? null : lostEdits('note-deleted', changes).text;
}

/** Returns the whole text after the saved edits, or null if their base is not saved. */
export function savedText(saved: unknown): string | null {
  const draft = savedDraft(saved);
  if (draft !== null) return draft.waiting.localText(draft.version.text).toString();
  const waiting = PendingCommands.restore(saved);
  const base = waiting === null ? null : savedBase(saved, waiting);
  return waiting === null || base === null ? null : waiting.localText(base).toString();
}

/** Returns the title of a saved draft, or the pending new title. */
export function savedTitle(saved: unknown): string | null {
  const draft = savedDraft(saved);
  return draft?.waiting.title ?? draft?.version.title.text ?? PendingCommands.restore(saved)?.title ?? null;
}

export function savedThreadChanges(saved: unknown): readonly ThreadChanges[] {
  return PendingCommands.restore(saved)?.threadChanges ?? [];
}

/** Whether the saved edits leave the note as it was after the steps in `seen`. */
export function savedEditsCancelOut(saved: unknown, seen: VersionVector): boolean {
  const waiting = PendingCommands.restore(saved);
  if (waiting === null || waiting.has('create-note') || waiting.restores || waiting.threadChanges.length > 0)
    return false;
  const draft = savedDraft(saved);
  if (draft !== null) return draft.waiting.isEmpty && cancelsOutAfter(seen, draft.version);
  return waiting.title === null && waiting.changes()?.empty === true;
}

/** Returns the edit in flight, if no other change is saved. */
export function soleSentEdit(saved: unknown): EditRef | null {
  const waiting = parsePendingCommands(saved);
  if (waiting?.inFlight?.type !== 'edit-note' || waiting.commands.length > 1 || savedDraft(saved) !== null) return null;
  const { sequence, atMs = 0 } = waiting.inFlight;
  return { editor: waiting.editor, sequence, atMs };
}

export function lostEdits(reason: LostEdits['reason'], changes: ChangeSet): LostEdits {
  const inserted: string[] = [];
  changes.iterChanges((_fromA, _toA, _fromB, _toB, text) => {
    if (text.length > 0) inserted.push(text.toString());
  });
  return { reason, text: inserted.join('\n') };
}

/**
 * Works out why the log has sequence numbers that the outbox entry lacks. Edits that were sent early and forgotten in a
 * crash fall between the entry's in-flight edit and its other commands. Anything else means that the entry is a stale
 * copy, whose commands may since have been sent.
 */
function isOlderCopy(state: SessionNotes, waiting: PendingCommands, missed: readonly AcceptedEdit[] | null): boolean {
  if (waiting.sentEdit !== null && !isSentEditAccepted(state, waiting, missed)) return true;
  const lastEditAtMs = state.find(waiting.note)?.lastEditAtMs(waiting.editor) ?? 0;
  return waiting.unnumbered.some(({ atMs }) => atMs <= lastEditAtMs);
}

/** Applies the same check as for a private draft. The edits may be moments old, so their authors count as taking turns. */
function canRebase(waiting: PendingCommands, missed: readonly AcceptedEdit[], base: Text): boolean {
  const { edits, editor } = waiting;
  const sent = waiting.sentEdit === null ? null : waiting.toJSON().inFlight;
  // The laptop's own edits are never news to it, even if it has forgotten them.
  if (missed.every((edit) => edit.editor === editor && edit.sequence > 0)) return true;
  return PositionalEdits.of({ commands: edits, sent })?.fitWith(missed, base, editor, 'same-note') ?? true;
}

function isSentEditAccepted(
  state: SessionNotes,
  { note, editor, sentEdit }: PendingCommands,
  missed: readonly AcceptedEdit[] | null,
): boolean {
  if (sentEdit === null) return false;
  if (missed === null) return (state.find(note)?.lastAccepted(editor) ?? 0) >= sentEdit.sequence;
  return missed.some((edit) => edit.editor === editor && edit.sequence === sentEdit.sequence);
}

function savedDraft(saved: unknown): SessionDraft | null {
  return isRecord(saved) ? SessionDraft.restore(saved['draft']) : null;
}

function withoutCoveredDraft(
  state: SessionNotes,
  parts: SessionParts & { readonly draft: SessionDraft },
): SessionParts {
  const { waiting, draft, received } = parts;
  const { note, editor } = waiting;
  const present = state.find(note);
  const committed = present?.stamped() ?? null;
  draft.compareWith(committed);
  if (
    committed === null ||
    present === null ||
    !draft.waiting.isEmpty ||
    !covers(committed.vector, draft.version.vector)
  )
    return parts;
  waiting.resume(present.version, []);
  waiting.settledUpTo(state.lastSequence(note, editor));
  return { waiting, confirmed: present.text, received };
}

/** Returns the saved base text if the pending edits apply to it. */
function savedBase(saved: unknown, waiting: PendingCommands): Text | null {
  if (!isRecord(saved) || !isRecord(saved['base'])) return null;
  const { version, text } = saved['base'];
  const fits = version === waiting.version && typeof text === 'string' && text.length === waiting.changes()?.length;
  return fits ? Text.of(text.split('\n')) : null;
}
