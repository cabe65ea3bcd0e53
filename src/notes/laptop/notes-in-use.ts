import type { DocumentChange } from '../session/document-change.ts';
import type { NoteCommand } from '../session/listed-commands.ts';
import { remoteClientId } from '../session/local-document.ts';
import { NoteSession } from '../session/note-session.ts';
import { savedSession, savedSessions, type OutboxEntries } from '../session/outbox-records.ts';
import { savedText, savedTitle, soleSentEdit, unsentText, type LostEdits } from '../session/saved-session.ts';
import type { StampedNote } from '../stamps/stamped-note.ts';
import type { NoteDocument } from '../state/notebook.ts';
import type { NotesState } from '../state/state-machine.ts';
import { containedEdit } from '../state/tombstone.ts';
import type { EditorId, NoEffectReason, NoteId } from '../types.ts';
import type { LocalHost } from './host.ts';
import type { OutboxWriter } from './outbox-writer.ts';
import type { UnansweredChanges } from './unanswered-changes.ts';

/** The collaborators of all parts of `LocalNotes`. */
export interface LaptopParts {
  readonly self: EditorId;
  readonly notes: NotesState;
  readonly host: LocalHost;
  readonly outbox: OutboxWriter;
  readonly unanswered: UnansweredChanges;
  /** Like `LocalHost.wantsTick`, but may be called again before the tick. */
  wantsTick(): void;
}

export interface NoteInUse {
  readonly session: NoteSession;
  /** Outlasts the note, for the notices about its end. */
  title: string;
  /** The number of clients that have the note open. */
  clients: number;
  /** The note that the waiting edits apply to, from which a draft begins. Null: the note is new, or has no stamps. */
  committed: StampedNote | null;
  /** The last command for the log. */
  proposal: NoteCommand | null;
}

/** Sessions without clients and waiting commands are kept up to this number, for scripts that edit now and then. */
const idleSessions = 32;

/** Opens and ends the sessions of notes that have clients, waiting commands or a draft. No waiting text ends with its session. */
export class NotesInUse {
  readonly #parts: LaptopParts;
  readonly #open = new Map<NoteId, NoteInUse>();
  /** Commands from the outbox whose note is still older than the version that they refer to: after a repair, or a crash of 0.6. */
  readonly #behind = new Map<NoteId, unknown>();
  /** Notes that were read from the outbox or rescued, and have not sent anything yet. */
  readonly #arrived: NoteInUse[] = [];
  /** Deleted notes whose changes in the outbox are all committed: see `checkBin`. */
  readonly #committedInBin = new Set<NoteId>();
  /** The number of sessions at which the idle ones are dropped. */
  #dropAt = idleSessions;

  constructor(parts: LaptopParts) {
    this.#parts = parts;
  }

  get open(): ReadonlyMap<NoteId, NoteInUse> {
    return this.#open;
  }

  get behind(): ReadonlyMap<NoteId, unknown> {
    return this.#behind;
  }

  /** `unsent`: a damaged outbox. Some commands may be missing, so their text is shown to the person instead of sent. */
  restore(entries: OutboxEntries, unsent: OutboxEntries): void {
    for (const [note, kept] of savedSessions(entries)) {
      if (this.#committedInBin.has(note) && this.isPurged(note)) this.#parts.outbox.forget(note);
      else this.#restoreNote(note, kept);
    }
    for (const [note, kept] of savedSessions(unsent)) this.#reportUnsent(note, kept);
  }

  /**
   * Call this before `restore` whenever the log is about to empty the bin. Without the note, its committed changes in the outbox would
   * look unsent, and be rescued.
   */
  checkBin(entries: OutboxEntries): void {
    const { notes, self: editor } = this.#parts;
    for (const note of entries.keys()) {
      if (notes.deletedIndex(note) === null) continue;
      const result = NoteSession.open(notes, { note, editor, epoch: '', saved: savedSession(entries, note) });
      if (result.type !== 'open' || result.lost !== null) continue;
      if (!result.session.hasDraft && !result.session.hasWaitingText) this.#committedInBin.add(note);
    }
  }

  /** Tries again to restore the commands of a note that was behind. */
  retry(note: NoteId): void {
    const kept = this.#behind.get(note);
    if (this.#behind.delete(note)) this.#restoreNote(note, kept);
  }

  /** Returns the next note that was read from the outbox or rescued. */
  takeArrived(): NoteInUse | undefined {
    for (let open = this.#arrived.shift(); open !== undefined; open = this.#arrived.shift())
      if (this.#open.get(open.session.note) === open) return open;
    return undefined;
  }

  /** Returns true if the note has left the bin for ever. */
  isPurged(note: NoteId): boolean {
    return this.#parts.notes.isDeleted(note) && this.document(note) === null;
  }

  /** Returns false for a session that has ended. */
  has(session: NoteSession): boolean {
    return this.#open.get(session.note)?.session === session;
  }

  isKnown(note: NoteId): boolean {
    const { notes } = this.#parts;
    return this.#open.has(note) || this.#behind.has(note) || notes.document(note) !== null || notes.isDeleted(note);
  }

  create(note: NoteId, title: string): NoteInUse {
    const { self: editor, host } = this.#parts;
    return this.enter(NoteSession.create({ note, editor, epoch: this.newEpoch() }, title, host.now()));
  }

  /** Stops waiting for the log entries that the saved edits of a note need. Their text is offered as recovered text instead. */
  stopWaiting(note: NoteId): void {
    const kept = this.#behind.get(note);
    if (!this.#behind.delete(note)) return;
    if (this.document(note) !== null) return this.#restoreNote(note, kept, { mustOpen: true });
    this.#reportUnsent(note, kept);
    this.#parts.outbox.forget(note);
  }

  /** Returns a note that exists or is in the bin. */
  use(note: NoteId): NoteInUse | 'unknown-note' {
    this.stopWaiting(note);
    const present = this.#open.get(note);
    if (present !== undefined) return present;
    this.dropIdle(); // first, because the new session is idle too
    return this.#begin(note, this.#parts.outbox.savedIdle(note), { mustOpen: true }) ?? 'unknown-note';
  }

  enter(session: NoteSession): NoteInUse {
    const open = { session, title: '', clients: 0, committed: null, proposal: null };
    this.#open.set(session.note, open);
    this.refresh(open);
    return open;
  }

  /** Call this when the session has processed all changes of the log. */
  refresh(open: NoteInUse): void {
    open.title = this.#titleOf(open);
    open.committed = this.#parts.notes.stamped(open.session.note);
    open.session.draft?.compareWith(open.committed);
  }

  /** False if the note is in the bin and no waiting change brings it back, or if a waiting change deletes it. */
  exists(session: NoteSession): boolean {
    return !session.isDeleted && (session.isWaiting || this.#parts.notes.document(session.note) !== null);
  }

  document(note: NoteId): NoteDocument | null {
    const { notes } = this.#parts;
    return notes.document(note) ?? notes.deletedDocument(note);
  }

  /** Persists and reports a change of the waiting commands or the draft. */
  changed(open: NoteInUse): void {
    const { outbox, host } = this.#parts;
    open.title = open.session.title ?? open.title;
    outbox.save(open.session);
    host.report({ type: 'changed', note: open.session.note });
  }

  /** Some commands may be settled. Their callers get `result`. */
  settled(open: NoteInUse, result: number | NoEffectReason): void {
    const { note, settledCount: upTo } = open.session;
    this.#parts.host.report({ type: 'settled', note, upTo, result });
    this.changed(open);
  }

  /** Like `changed`: see `OutboxWriter.saveLater`. */
  changedWithoutPromise({ session }: NoteInUse): void {
    this.#parts.outbox.saveLater(session);
    this.#parts.host.report({ type: 'changed', note: session.note });
  }

  /** Like `settled`, when the log has accepted the last waiting edit. After a crash, a start finds the edit in the log. */
  confirmed(open: NoteInUse, index: number): void {
    const { note, settledCount: upTo } = open.session;
    this.#parts.host.report({ type: 'settled', note, upTo, result: index });
    this.changedWithoutPromise(open);
  }

  emit({ session }: NoteInUse, change: DocumentChange, by?: EditorId): void {
    const { self, host } = this.#parts;
    const isRemote = change.updates[0]?.clientId === remoteClientId;
    session.visitors?.record(change, isRemote ? (by ?? null) : self, host.now());
    host.report({ type: 'text', note: session.note, epoch: session.position().epoch, change, by });
  }

  /** Takes back a waiting deletion, because `changedBy` has made a change that the deleter never saw. */
  keepChangedNote(open: NoteInUse, changedBy: EditorId): void {
    const { session } = open;
    const { self, host } = this.#parts;
    if (!session.isDeleted || changedBy === self) return;
    host.report({ type: 'settled', note: session.note, upTo: session.accepted, result: 'note-changed' });
    session.takeBackDeletion(host.now());
    this.changed(open);
    host.report({ type: 'returned', note: session.note, title: this.#titleOf(open), changedBy });
  }

  /** Ends the session if the note is in the bin, and no waiting change brings it back. */
  leaveIfDeleted({ session, clients }: NoteInUse): void {
    if (session.isWaiting || this.exists(session)) return;
    this.#parts.host.report({ type: 'gone', note: session.note });
    // Once the bin is emptied, a start could no longer tell that the saved edit is committed, and would rescue its text.
    if (this.#parts.outbox.isDeferred(session.note)) this.#parts.outbox.save(session);
    // A window may still send what was typed before it knew of the deletion.
    if (clients > 0) return;
    this.#open.delete(session.note);
    this.#parts.outbox.forget(session.note);
  }

  forgetIfSaved(note: NoteId): void {
    const { outbox } = this.#parts;
    if (outbox.has(note) && !this.#behind.has(note)) outbox.forget(note);
  }

  /**
   * The note left the bin for ever. Waiting changes of this laptop go into a new note, with the local text.
   *
   * @param isSettled these changes were committed, or a draft of another note has them already
   */
  purged(note: NoteId, index: number, isSettled: boolean): void {
    const kept = this.#behind.get(note);
    this.#behind.delete(note);
    const open = this.#open.get(note);
    if (open === undefined) return kept === undefined ? this.forgetIfSaved(note) : this.#rescueSaved(note, kept);
    const { session, title } = open;
    if (session.hasOwnChanges && !isSettled) this.#rescue(note, title, session.text.toString());
    this.#end(session, session.isDeleted ? index : 'note-deleted');
  }

  /** The note `open` has got the text of `former`, which has left the bin. */
  rescued(open: NoteInUse, former: NoteId): void {
    this.changed(open);
    this.#arrived.push(open);
    this.#parts.host.report({ type: 'rescued', note: open.session.note, title: open.title, former });
  }

  /** Ends a draft of a new note, which will not be created. */
  discard({ session }: NoteInUse): void {
    this.#end(session, 'unknown-note');
  }

  /** The note could not be created. */
  rejected({ session, title }: NoteInUse, reason: NoEffectReason): void {
    const text = session.text.length > 0 ? session.text.toString() : title;
    if (text !== '') this.reportLost(session.note, title, { text, reason });
    this.#end(session, reason);
  }

  reportLost(note: NoteId, title: string, lost: LostEdits): void {
    const { outbox, host } = this.#parts;
    if (lost.text !== '') outbox.keep({ note, title, text: lost.text });
    host.report({ type: 'lost', note, title, ...lost });
  }

  dropIdle(): void {
    if (this.#open.size <= this.#dropAt) return;
    for (const [note, open] of this.#open) {
      if (this.#open.size <= idleSessions) break;
      if (open.clients === 0 && !open.session.isWaiting && !this.#parts.outbox.isDeferred(note))
        this.#open.delete(note);
    }
    // Thousands of drafts must not be searched again for each new session.
    this.#dropAt = Math.floor(this.#open.size / idleSessions) + Math.max(idleSessions, this.#open.size) - 1;
  }

  newEpoch(): string {
    return Math.floor(this.#parts.host.random() * 2 ** 52).toString(16);
  }

  #titleOf({ session, title }: NoteInUse): string {
    return session.title ?? this.document(session.note)?.title ?? title;
  }

  #end({ note, isDeleted }: NoteSession, result: number | NoEffectReason): void {
    const { outbox, host } = this.#parts;
    this.#open.delete(note);
    outbox.forget(note);
    host.report({ type: 'settled', note, upTo: Infinity, result });
    if (!isDeleted) host.report({ type: 'gone', note });
    host.report({ type: 'changed', note });
  }

  #restoreNote(note: NoteId, kept: unknown, options = { mustOpen: false }): void {
    const open = this.#begin(note, kept, options);
    if (open === null) {
      // The log has not reached the version or the creation of the note yet. Then the commands wait.
      if (this.isPurged(note)) this.#rescueSaved(note, kept);
      else this.#behind.set(note, kept);
    } else if (open.session.isWaiting || open.session.log.late !== null) this.#arrived.push(open);
    else {
      // The log has the edits or the draft, or a crash has left their records behind.
      if (unsentText(kept) !== null || this.#parts.outbox.hasRecords(note)) this.#parts.outbox.save(open.session);
      this.leaveIfDeleted(open);
      this.dropIdle();
    }
  }

  /** Without a saved base, only the waiting changes are left of the note. */
  #rescueSaved(note: NoteId, kept: unknown): void {
    const text = savedText(kept) ?? unsentText(kept);
    const wasCommitted = containedEdit(this.#parts.notes.tombstone(note), soleSentEdit(kept));
    if (text !== null && !wasCommitted) this.#rescue(note, savedTitle(kept) ?? '', text);
    this.#parts.outbox.forget(note);
  }

  /** Creates a new note with the text of one that is gone. Without stamps, two laptops cannot share this note. */
  #rescue(former: NoteId, title: string, text: string): void {
    const { self, host } = this.#parts;
    // After a crash, the same ID prevents a second copy.
    const note = host.derivedId(`${former} ${self}`);
    if (this.isKnown(note)) return;
    const open = this.create(note, title);
    if (text !== '') open.session.edit([{ from: 0, to: 0, insert: text }], host.now());
    this.rescued(open, former);
  }

  #begin(note: NoteId, saved: unknown, { mustOpen }: { readonly mustOpen: boolean }): NoteInUse | null {
    const { notes, self: editor, outbox } = this.#parts;
    const result = NoteSession.open(notes, { note, editor, epoch: this.newEpoch(), saved, willSend: true, mustOpen });
    if (result.type !== 'open') return null;
    const open = this.enter(result.session);
    if (result.lost === null) return open;
    this.reportLost(note, open.title, result.lost);
    // Otherwise, each start would find the text again, even after the person has deleted it.
    outbox.save(open.session);
    return open;
  }

  /** Shows the person the text from a damaged outbox that is not in the note. */
  #reportUnsent(note: NoteId, saved: unknown): void {
    const { notes, self: editor } = this.#parts;
    const result = NoteSession.open(notes, { note, editor, epoch: '', saved });
    const opened = result.type === 'open' ? result : null;
    const text =
      opened?.lost?.text ?? unsentText(opened === null || opened.session.hasDraft ? saved : opened.session.toSave());
    const title = savedTitle(saved) ?? notes.document(note)?.title ?? '';
    if (text !== null && text !== '') this.reportLost(note, title, { reason: 'damaged', text });
  }
}
