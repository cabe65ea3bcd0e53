import type { LocalWriter } from '../drafts/local-writer.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import type { Edit } from '../../notes/text/rebase.ts';
import type { DocumentChange } from './document-change.ts';
import { PositionalEdits } from './positional-edits.ts';
import { composeEdits } from './listed-commands.ts';
import type { SessionNotes } from './saved-session.ts';
import { SessionDraft } from './session-draft.ts';
import type { SessionState } from './session-state.ts';

/** Moves the pending edits of a session into a draft, and back to the log. */
export class DraftMode {
  readonly #state: SessionState;

  constructor(state: SessionState) {
    this.#state = state;
  }

  /**
   * Begins a draft, which takes over the pending edits and titles. A command in flight becomes its first step.
   *
   * @param committed the note that the pending edits apply to
   * @param isPrivate no other laptop will get the draft before `share`
   */
  begin(committed: StampedNote, writer: LocalWriter, firstLogStep: number, isPrivate = false): SessionDraft {
    const state = this.#state;
    const draft = SessionDraft.begin(committed, state.note, state.waiting.editor, writer, firstLogStep);
    draft.compareWith(committed);
    const settledBefore = state.waiting.settledCount;
    state.closeness = state.closenessOfWaiting();
    // The draft is too late for edits that the log has already accepted, and possibly for the one in flight.
    state.late?.missed(state.waiting.version + 1);
    if (state.waiting.sentEdit !== null) state.keepForReview();
    const { commands, sent } = state.waiting.takeText();
    const steps = sent !== null || commands[0]?.type === 'create-note' ? 1 : 0;
    draft.take({ commands: commands.slice(0, steps), sent }, writer, true);
    draft.waiting.resume(
      0,
      commands.slice(steps).filter((each) => each.type !== 'begin-revision' || each.visitor === undefined),
    );
    const positions = isPrivate ? PositionalEdits.of({ commands, sent }) : null;
    const held = { draft, settledBefore };
    state.mode =
      positions === null ? { type: 'has-draft', ...held } : { type: 'has-private-draft', positions, ...held };
    return draft;
  }

  /** Applies a change in the draft to the local text. */
  show(edit: Edit | null): DocumentChange {
    return this.#state.show(edit);
  }

  /** Like `show`, for an edit that a neighbour has typed. */
  showTyped(edit: Edit | null): DocumentChange {
    const state = this.#state;
    if (edit !== null) state.turns.otherTyped(edit.changes, state.document.typingAt);
    return state.show(edit);
  }

  /** Keeps the pending edits for a review if they are late. Call this before the draft takes a step or a merge from the sequencer. */
  watch(nowMs: number): void {
    const { draft, turns } = this.#state;
    if (draft?.isLate(nowMs) === true) draft.keepForReview(turns.closenessAt(nowMs));
  }

  /** Called when the laptop joins its neighbours, any of whom may now commit the draft. */
  joined(): void {
    const { draft, late, waiting } = this.#state;
    if (draft !== null) late?.shared(waiting);
  }

  /** Discards a private draft's exact positions. From now on, only a merge can end it. */
  share(): void {
    const state = this.#state;
    if (state.mode.type !== 'has-private-draft') return;
    const { draft, settledBefore } = state.mode;
    state.mode = { type: 'has-draft', draft, settledBefore };
  }

  /** Ends a private draft, and rebases its edits over all missed ones. Returns null, and changes nothing, if they need a merge. */
  withdraw(notes: SessionNotes): DocumentChange | null {
    const state = this.#state;
    if (state.mode.type !== 'has-private-draft' || state.waiting.deletes || notes.document(state.note) === null)
      return null;
    const { positions } = state.mode;
    const missed = notes.find(state.note)?.history(state.waiting.version) ?? null;
    if (missed === null || !positions.fitWith(missed, state.confirmed, state.waiting.editor, state.closeness))
      return null;
    state.waiting.requeue(positions.text);
    state.mode = { type: 'follows-log' };
    // Compose into one update, because a window can only fall a limited number of updates behind.
    const changes = composeEdits(missed.flatMap((edit) => state.rebaseOver(edit, null) ?? []));
    state.settleByLog(notes);
    if (changes === null) return state.show(null);
    state.turns.otherTyped(changes, state.document.typingAt);
    return state.show({ changes, continues: false });
  }

  /** Switches back to following the log. The draft's text must equal the committed text. */
  end(notes: SessionNotes): void {
    const state = this.#state;
    const { version, text } = state.present(notes);
    state.waiting.resume(version, state.edits.takeText().commands);
    state.settleByLog(notes);
    state.confirmed = text;
    state.mode = { type: 'follows-log' };
  }
}
