import type { Text } from '@codemirror/state';
import { isLargeRebase } from '../jobs/job-size.ts';
import { canMergeByPosition } from '../../merge/can-merge-by-position.ts';
import type { NoteDocument } from '../../notes/state/note.ts';
import { isFromOutage } from '../../notes/state/rebase-edit.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import { applyChanges } from '../../notes/text/apply-changes.ts';
import { parseChanges } from '../../notes/text/change-json.ts';
import { deletedRanges } from '../../notes/text/deleted-ranges.ts';
import type { Interference } from '../../text/interference.ts';
import { rebaseAll, type Edit } from '../../notes/text/rebase.ts';
import { diffText } from '../../text/text-diff.ts';
import { editTiming } from '../timing.ts';
import type { AcceptedEdit, NoEffectReason } from '../../notes/types.ts';
import type { DocumentChange } from './document-change.ts';
import type { LateEdits } from './late-edits.ts';
import type { LateLogEdits } from './late-log-edits.ts';
import { asOneEdit, type NoteCommand } from './listed-commands.ts';
import { lostEdits } from './saved-session.ts';
import type { LostEdits, SessionNotes } from './saved-session.ts';
import type { SessionState } from './session-state.ts';

/** A session that follows the log: it sends one command at a time, and rebases the pending edits over those of others. */
export class LogMode {
  readonly #state: SessionState;

  constructor(state: SessionState) {
    this.#state = state;
  }

  /**
   * Whether the user was taking turns with others at the same spot. If so, edits are rebased character by character
   * even when late.
   */
  get sharesPlace(): boolean {
    return this.#state.closenessOfWaiting() === 'same-place';
  }

  /** The last version of the note that the session has processed. */
  get version(): number {
    return this.#state.waiting.version;
  }

  get late(): LateLogEdits | null {
    return this.#state.late;
  }

  /** See `PendingCommands.startsWithLargeEdit`. */
  get startsWithLargeEdit(): boolean {
    return this.#state.mode.type === 'follows-log' && this.#state.waiting.startsWithLargeEdit;
  }

  get deletesText(): boolean {
    return this.#state.waiting.edits.some(({ changes }) => deletedRanges(changes).length > 0);
  }

  /** Returns the command to propose now, if any. Persist `toSave()` first. */
  takeForSending(): NoteCommand | null {
    return this.#state.mode.type === 'follows-log' ? this.#state.waiting.takeForSending() : null;
  }

  /** Like `takeForSending`, but only if a single edit is pending. */
  takeSoleEdit(): NoteCommand | null {
    return this.#state.waiting.isSoleEdit ? this.takeForSending() : null;
  }

  /**
   * Call this after catching up. An edit that this laptop forgot in a crash may have been rejected by the log, which
   * still consumes its sequence number.
   */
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

  /** See `PendingCommands.renumber`. */
  renumber(command: NoteCommand, notes: Pick<NotesState, 'lastSequence'>): boolean {
    const state = this.#state;
    return state.waiting.renumber(command, notes.lastSequence(state.note, state.waiting.editor));
  }

  /**
   * Records how closely the user was working with others. Call this before `guardEdits` if the edits were held;
   * starting a draft does it automatically.
   */
  rememberCloseness(): void {
    this.#state.closeness = this.#state.closenessOfWaiting();
  }

  /**
   * Flags the pending edits as made during an outage, so that the log sends them back if they miss another laptop's
   * offline edits.
   */
  guardEdits(): void {
    const state = this.#state;
    // Insertions by people typing at the same spot always fit, so they needn't wait for each other.
    if (state.mode.type === 'follows-log' && (this.deletesText || state.closeness !== 'same-place'))
      state.waiting.guardEdits();
  }

  /** Whether the pending edits were made during an outage, or have waited for at least `offlineMs`. */
  isLate(nowMs: number): boolean {
    const { waiting } = this.#state;
    return waiting.isGuarded || waiting.waitedMs(nowMs) >= editTiming.offlineMs;
  }

  /**
   * Records that late edits are being rebased over the versions up to this one, and will need a review. Call this
   * before `applied`.
   */
  missed(version: number): void {
    this.#state.keepForReview();
    this.#state.late?.missed(version);
  }

  /** Returns the edits that need a review, and forgets them. They must be committed. */
  takeLateEdits(notes: SessionNotes): LateEdits | null {
    const { note, late, waiting } = this.#state;
    this.#state.late = null;
    return late?.committed(notes.find(note)?.history(late.baseVersion) ?? [], waiting.editor) ?? null;
  }

  /** Whether the guarded edits clash with the next accepted edit, or are too large to check here. Call this before `applied`. */
  needsMergeWith(edit: AcceptedEdit): boolean {
    if (!this.#state.waiting.isGuarded || !isFromOutage(edit)) return false;
    return this.isDisturbedBy(
      edit,
      (other, edits, text) =>
        isLargeRebase(text, other, edits.changes) || !canMergeByPosition(text, other, edits, this.#state.closeness),
    );
  }

  /** Whether the next accepted edit interferes with the pending edits in the given way. Call this before `applied`. */
  isDisturbedBy(edit: AcceptedEdit, disturbs: Interference): boolean {
    const state = this.#state;
    const waiting = state.waiting.asOneEdit();
    if (waiting === null || edit.version !== state.waiting.version + 1) return false;
    const changes = parseChanges(edit.changes, state.confirmed.length);
    return changes !== null && disturbs(changes, waiting, state.confirmed);
  }

  /** Like `isDisturbedBy`, for all the edits that a snapshot has skipped. Call this before `caughtUp`. */
  isDisturbedByAny(missed: readonly AcceptedEdit[], disturbs: Interference): boolean {
    const { waiting, confirmed } = this.#state;
    let pending: readonly Edit[] = waiting.edits;
    let text: Text = confirmed;
    for (const edit of missed) {
      const own = asOneEdit(pending);
      const changes = parseChanges(edit.changes, text.length);
      if (own === null || changes === null || own.changes.length !== text.length) return false;
      if (edit.editor === waiting.editor && edit.sequence === waiting.sentEdit?.sequence) pending = pending.slice(1);
      else if (disturbs(changes, own, text)) return true;
      else pending = rebaseAll(pending, { changes, continues: edit.continues }).edits;
      text = applyChanges(changes, text);
    }
    return false;
  }

  /**
   * Processes an accepted edit from any laptop. Call this for every edit, in log order. Edits that predate the session
   * are skipped.
   *
   * @param present the note in the state machine. If this is its latest edit, the session shares its text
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

  /**
   * Processes the note's new state after a snapshot. Edits whose base is no longer in the history need a line-by-line
   * merge.
   */
  caughtUp(notes: SessionNotes): readonly DocumentChange[] {
    const state = this.#state;
    if (state.draft !== null) {
      state.settleByLog(notes);
      state.waiting.sendAgain();
      return [];
    }
    const { version, text } = state.present(notes);
    const missed =
      state.mode.type === 'needs-line-merge' ? null : (notes.find(state.note)?.history(state.waiting.version) ?? null);
    const changes = missed?.map((edit) => this.applied(edit)) ?? [];
    if (missed === null && state.waiting.has('edit-note')) state.mode = { type: 'needs-line-merge' };
    else if (missed === null) {
      state.waiting.skipTo(version, null);
      state.confirmed = text;
      changes.push(state.repair(diffText(state.document.text(), text)));
    }
    state.settleByLog(notes);
    // The edit in flight may have been rejected in the meantime. If so, the resend counts as a duplicate and is
    // renumbered.
    state.waiting.sendAgain();
    return changes;
  }

  /**
   * Checks that the local text is the confirmed text plus the pending edits. Returns null if so, as expected; otherwise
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
