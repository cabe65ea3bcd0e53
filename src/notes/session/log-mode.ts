import type { Text } from '@codemirror/state';
import { fitByPosition } from '../merging/fit-by-position.ts';
import type { NoteDocument } from '../state/notebook.ts';
import { isFromOutage } from '../state/rebase-edit.ts';
import type { NotesState } from '../state/state-machine.ts';
import { parseChanges } from '../text/change-json.ts';
import { deletedRanges } from '../text/deleted-ranges.ts';
import type { Disturbance } from '../text/disturbance.ts';
import { diffText } from '../text/text-diff.ts';
import { editTiming } from '../timing.ts';
import type { AcceptedEdit, NoEffectReason } from '../types.ts';
import type { DocumentChange } from './document-change.ts';
import type { LateEdits } from './late-edits.ts';
import type { LateForLog } from './late-for-log.ts';
import type { NoteCommand } from './listed-commands.ts';
import { lostEdits } from './saved-session.ts';
import type { LostEdits, SessionNotes } from './saved-session.ts';
import type { SessionState } from './session-state.ts';

/** A session that follows the log: it sends one command at a time, and rebases the waiting edits over those of others. */
export class LogMode {
  readonly #state: SessionState;

  constructor(state: SessionState) {
    this.#state = state;
  }

  /** True if the person was typing in turn with colleagues at one place. Their letters are merged one by one, also when they are late. */
  get sharesPlace(): boolean {
    return this.#state.closenessOfWaiting() === 'same-place';
  }

  /** The last version of the note that the session has processed. */
  get version(): number {
    return this.#state.waiting.version;
  }

  get late(): LateForLog | null {
    return this.#state.late;
  }

  get deletesText(): boolean {
    return this.#state.waiting.edits.some(({ changes }) => deletedRanges(changes).length > 0);
  }

  /** Returns the command to propose now, if any. Persist `toSave()` first. */
  takeForSending(): NoteCommand | null {
    return this.#state.mode.type === 'follows-log' ? this.#state.waiting.takeForSending() : null;
  }

  /** Like `takeForSending`, if one edit is all that waits. The pieces of a large one must not be parted by a crash. */
  takeSoleEdit(): NoteCommand | null {
    const { waiting } = this.#state;
    const command = waiting.isSoleEdit ? this.takeForSending() : null;
    if (command === null || waiting.isSoleEdit) return command;
    this.sendAgain();
    return null;
  }

  /** Call this after catching up. The log may have rejected an edit that a crash made this laptop forget, and so used its number. */
  skipUsedNumbers(notes: Pick<NotesState, 'lastSequence'>): void {
    const { note, waiting } = this.#state;
    waiting.skipNumbersUpTo(notes.lastSequence(note, waiting.editor));
  }

  /** Makes `takeForSending` return the command in flight again, because the log may not contain it. */
  sendAgain(): void {
    this.#state.waiting.sendAgain();
  }

  /** Processes a confirmed command other than an edit. Returns false if this session did not send the command. */
  settled(command: NoteCommand): boolean {
    return this.#state.waiting.settled(command);
  }

  /** See `WaitingCommands.renumber`. */
  renumber(command: NoteCommand, notes: Pick<NotesState, 'lastSequence'>): boolean {
    const state = this.#state;
    return state.waiting.renumber(command, notes.lastSequence(state.note, state.waiting.editor));
  }

  /** Call this before `guardEdits` if the edits were held. A draft has done the same at its start. */
  rememberCloseness(): void {
    this.#state.closeness = this.#state.closenessOfWaiting();
  }

  /** The waiting edits are from an outage. The log will return them if they miss another laptop's offline edits. */
  guardEdits(): void {
    const state = this.#state;
    // The letters of a crowd fit anyway, and need not wait for each other.
    if (state.mode.type === 'follows-log' && (this.deletesText || state.closeness !== 'same-place'))
      state.waiting.guardEdits();
  }

  /** True if the waiting edits are from an outage, or have waited as long as one. */
  isLate(nowMs: number): boolean {
    const { waiting } = this.#state;
    return waiting.isGuarded || waiting.waitedMs(nowMs) >= editTiming.offlineMs;
  }

  /** Late edits are rebased over the versions up to this one, and need a review. Call this before `applied`. */
  missed(version: number): void {
    this.#state.keepForReview();
    this.#state.late?.missed(version);
  }

  /** Returns the edits that need a review, and forgets them. They must be committed. */
  takeLateEdits(notes: SessionNotes): LateEdits | null {
    const { note, late, waiting } = this.#state;
    this.#state.late = null;
    return late?.committed(notes.history(note, late.baseVersion) ?? [], waiting.editor) ?? null;
  }

  /** Returns true if guarded edits do not fit with the next accepted edit. Ask before `applied`. */
  needsMergeWith(edit: AcceptedEdit): boolean {
    if (!this.#state.waiting.isGuarded || !isFromOutage(edit)) return false;
    return this.isDisturbedBy(edit, (other, edits, text) => !fitByPosition(text, other, edits, this.#state.closeness));
  }

  /** Returns true if the next accepted edit disturbs the waiting edits in the given way. Ask before `applied`. */
  isDisturbedBy(edit: AcceptedEdit, disturbs: Disturbance): boolean {
    const state = this.#state;
    const waiting = state.waiting.asOneEdit();
    if (waiting === null || edit.version !== state.waiting.version + 1) return false;
    const changes = parseChanges(edit.changes, state.confirmed.length);
    return changes !== null && disturbs(changes, waiting, state.confirmed);
  }

  /**
   * Processes an accepted edit of any laptop. Call this for all edits in log order. Edits from before the opening are
   * skipped.
   *
   * @param present the note in the state machine. If the edit is its latest one, the session shares its text
   */
  applied(edit: AcceptedEdit, present: NoteDocument | null = null): DocumentChange {
    const state = this.#state;
    if (state.mode.type !== 'follows-log' || edit.version <= state.waiting.version) return state.change([]);
    const remote = state.rebaseOver(edit, present);
    if (remote === null) return state.change([]);
    state.turns.otherTyped(remote.changes, state.document.typingAt);
    return state.change([state.applyRemote(remote)]);
  }

  /**
   * Processes the rejection of an edit: removes this edit from the local text and keeps later ones. Call this in log
   * order with `applied`.
   */
  refused(
    sequence: number,
    reason: NoEffectReason,
  ): { readonly change: DocumentChange; readonly lost: LostEdits | null } {
    const state = this.#state;
    if (state.mode.type === 'needs-line-merge') state.waiting.refusedBeforeMerge(sequence, reason);
    const refusal =
      state.mode.type === 'needs-line-merge' ? null : state.waiting.refused(sequence, reason, state.confirmed);
    if (refusal === null) return { change: state.change([]), lost: null };
    const undone = state.applyRemote(refusal.undo);
    return { change: state.change([undone]), lost: lostEdits(reason, refusal.changes) };
  }

  /** Processes the new state of the note after a snapshot. Edits whose base has left the history need a merge by line. */
  caughtUp(notes: SessionNotes): readonly DocumentChange[] {
    const state = this.#state;
    if (state.draft !== null) {
      state.settleByLog(notes);
      state.waiting.sendAgain();
      return [];
    }
    const { version, text } = state.present(notes);
    const missed = state.mode.type === 'needs-line-merge' ? null : notes.history(state.note, state.waiting.version);
    const changes = missed?.map((edit) => this.applied(edit)) ?? [];
    if (missed === null && state.waiting.has('edit-note')) state.mode = { type: 'needs-line-merge' };
    else if (missed === null) {
      state.waiting.skipTo(version, null);
      state.confirmed = text;
      changes.push(state.repair(diffText(state.document.text(), text)));
    }
    state.settleByLog(notes);
    // The edit in flight may have been rejected meanwhile. The repetition is then a duplicate, and gets a new number.
    state.waiting.sendAgain();
    return changes;
  }

  /**
   * Checks that the local text is the confirmed text plus the waiting edits. Returns null if so, as expected; otherwise
   * repairs the local text and returns the change.
   *
   * @param confirmed the text of the note at `state().confirmedVersion`
   */
  verify(confirmed: Text): DocumentChange | null {
    const state = this.#state;
    state.confirmed = confirmed;
    const waiting = state.waiting.changes();
    if (waiting !== null && waiting.length !== confirmed.length) state.waiting.clear();
    const expected = state.waiting.localText(confirmed);
    if (state.document.shareIfEqual(expected)) return null;
    return state.repair(diffText(state.document.text(), expected));
  }
}
