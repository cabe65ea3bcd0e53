import type { NoteCommand } from '../session/listed-commands.ts';
import type { AcceptedEdit, NoEffectReason, NoteId, NotesEvent } from '../../notes/types.ts';
import type { DraftManager } from './draft-manager.ts';
import type { LaptopParts, NoteInUse, NotesInUse } from './notes-in-use.ts';

/** Applies committed changes, in log order, to the notes in use. Edits are skipped for a note that has a draft. */
export class CommittedChanges {
  readonly #parts: LaptopParts;
  readonly #inUse: NotesInUse;
  readonly #drafts: DraftManager;

  constructor(parts: LaptopParts, inUse: NotesInUse, drafts: DraftManager) {
    this.#drafts = drafts;
    this.#parts = parts;
    this.#inUse = inUse;
  }

  happened(event: NotesEvent, index: number): void {
    if (event.type === 'note-edited') this.#edited(event.note, event, index);
    else if (event.type === 'note-deleted') this.#deleted(event.note);
    else if (event.type === 'note-purged') this.#drafts.purged(event.note, index);
    else if (event.type === 'note-renamed') this.#keepIfDeletedUnseen(event.note);
    else if (event.type === 'note-created') this.#inUse.retry(event.note);
  }

  /** Called when one of this laptop's commands has been applied. `reason` is set if it had no effect. */
  settled(command: NoteCommand, index: number, reason: NoEffectReason | null): void {
    const open = this.#inUse.open.get(command.note);
    if (open === undefined) return;
    const { session } = open;
    if (reason === 'edit-out-of-order' && session.log.renumber(command, this.#parts.notes)) {
      this.#parts.outbox.save(session);
    } else if (command.type === 'edit-note') {
      if (reason === null) return; // see `#edited`
      const { change, lost } = session.log.refused(command.sequence, reason);
      this.#inUse.emit(open, change);
      if (lost !== null) this.#inUse.reportLost(session.note, open.title, lost);
      this.#settled(open, lost === null ? index : reason);
    } else if (session.log.settled(command)) {
      // After a restart, a command is sent again although it may already have been applied.
      const isDone = reason === null || reason === 'note-exists' || reason === 'duplicate-edit';
      const isDeleted = command.type === 'delete-note' && reason === 'note-deleted'; // by someone else
      if (reason === 'bin-full') this.#reportFullBin(open);
      if (this.#inUse.document(command.note) !== null) this.#settled(open, isDone || isDeleted ? index : reason);
      else if (reason === 'note-deleted') this.#drafts.purged(command.note, index);
      else this.#inUse.rejected(open, reason ?? 'unknown-note');
    }
  }

  /** A snapshot replaced the state: everything up to `index` was applied at once. */
  snapshotInstalled(index: number): void {
    const { notes } = this.#parts;
    for (const note of [...this.#inUse.behind.keys()]) this.#inUse.retry(note);
    for (const [note, open] of [...this.#inUse.open]) {
      const { session } = open;
      if (this.#inUse.document(note) === null) {
        if (notes.isDeleted(note) || !(session.isNew || session.hasDraft)) this.#drafts.purged(note, index);
        continue;
      }
      if (session.title === null && notes.document(note)?.title !== open.title) this.#keepIfDeletedUnseen(note);
      const wasDeleting = open.session.isDeleted;
      for (const change of session.log.caughtUp(notes)) this.#inUse.emit(open, change);
      const isRefused = wasDeleting && !session.isDeleted && !notes.fitsInBin(note);
      if (isRefused) this.#reportFullBin(open);
      this.#settled(open, isRefused ? 'bin-full' : index);
    }
  }

  /**
   * Merges long-pending edits line by line, as feature level 1 requires. This laptop must have caught up with the log.
   */
  mergeByLine(open: NoteInUse, index: number): void {
    const { notes, host } = this.#parts;
    const { session, title } = open;
    const name = notes.member(session.editor)?.name ?? session.editor;
    const time = host.localTime(session.changedAtMs ?? host.now());
    const { change, hasConflict } = session.lineMerge.merge(notes, { name, time }, host.now());
    this.#inUse.emit(open, change);
    if (hasConflict) host.report({ type: 'merged', note: session.note, title, hasConflict, warningAt: null });
    this.#parts.unanswered.forget(session);
    this.#inUse.refresh(open);
    this.#settled(open, index);
  }

  #edited(note: NoteId, edit: AcceptedEdit, index: number): void {
    if (this.#inUse.behind.has(note)) return this.#inUse.retry(note);
    const open = this.#inUse.open.get(note);
    if (open === undefined || open.session.needsLineMerge || open.session.hasDraft) return;
    const isProposedDraft = edit.editor === this.#parts.self && edit.sequence === 0 && !edit.continues;
    if (isProposedDraft) this.#keepIfDeletedUnseen(note);
    const wasWaiting = open.session.isWaiting;
    this.#inUse.emit(open, open.session.log.applied(edit, this.#inUse.document(note)), edit.editor);
    if (wasWaiting) this.#settledByEdit(open, index);
  }

  #settledByEdit(open: NoteInUse, index: number): void {
    if (open.session.isWaiting) return this.#settled(open, index);
    this.#verify(open);
    this.#inUse.confirmed(open, index);
    this.#inUse.leaveIfDeleted(open);
  }

  /**
   * The state machine rejects a deletion that races with another member's edit, but it overlooks a rename, or a draft
   * that the deleter proposed on behalf of others. In those cases this laptop withdraws the deletion itself.
   */
  #keepIfDeletedUnseen(note: NoteId): void {
    const open = this.#inUse.open.get(note);
    if (open === undefined || !open.session.isDeleted || open.session.hasDraft) return;
    const summary = this.#parts.notes.summary(note);
    if (summary !== null) this.#inUse.keepChangedNote(open, summary.changedBy);
  }

  /** The note has moved to the bin. This laptop still sends its pending changes, which will restore it. */
  #deleted(note: NoteId): void {
    this.#inUse.retry(note);
    const open = this.#inUse.open.get(note);
    if (open === undefined) this.#inUse.forgetIfSaved(note);
    else this.#inUse.leaveIfDeleted(open);
  }

  #reportFullBin({ session, title }: NoteInUse): void {
    this.#parts.host.report({ type: 'bin-full', note: session.note, title });
  }

  #settled(open: NoteInUse, result: number | NoEffectReason): void {
    if (!open.session.isWaiting) this.#verify(open);
    this.#inUse.settled(open, result);
    this.#inUse.leaveIfDeleted(open);
    this.#inUse.dropIdle();
  }

  /** With no commands waiting, the local text must equal the committed text. If it doesn't, corrects the clients. */
  #verify(open: NoteInUse): void {
    const { note } = open.session;
    const confirmed = this.#inUse.document(note);
    const repair = confirmed === null ? null : open.session.log.verify(confirmed.text);
    if (repair === null) return;
    this.#parts.host.report({ type: 'repaired', note });
    this.#inUse.emit(open, repair);
  }
}
