import { createHash, randomBytes } from 'node:crypto';
import type { Events } from '../../api/contract.ts';
import { NoteSession, type DocumentChange } from '../../notes/local/note-session.ts';
import { savedText, unsentText, type LostEdits } from '../../notes/local/saved-session.ts';
import type { NotesState } from '../../notes/state/state-machine.ts';
import type { EditorId, NoEffectReason, NoteId } from '../../notes/types.ts';
import type { EditOutbox } from '../../storage/types.ts';
import { ApiError } from '../errors.ts';
import { noEffectError } from '../raft/proposals.ts';
import type { ClusterEvents } from '../shared/cluster-events.ts';
import { Emitter } from '../shared/emitter.ts';
import { savedSession, savedSessions } from '../shared/outbox-entries.ts';
import type { CommandSender } from './command-sender.ts';
import type { NoteListChanges } from './note-list-changes.ts';
import { OpenNote } from './open-note.ts';

export interface NotesInUseOptions {
  readonly editor: EditorId;
  readonly notes: NotesState;
  readonly outbox: EditOutbox;
  /** Commands from a damaged outbox. Some may be missing, so their text is shown to the person instead of sent. */
  readonly unsent: ReadonlyMap<string, Uint8Array>;
  readonly noteList: Pick<NoteListChanges, 'changed' | 'binChanged'>;
  readonly events: Pick<ClusterEvents, 'notice' | 'updateCounters'>;
}

/** Sessions without clients and waiting commands are kept up to this number, for scripts that edit now and then. */
const idleSessions = 32;

/** Opens and ends the sessions of notes that have clients or waiting commands. No waiting text ends with its session. */
export class NotesInUse {
  readonly changed = new Emitter<Events['document']>();
  /** A note with waiting commands was read from the outbox, and has not sent anything yet. */
  readonly restored = new Emitter<OpenNote>();

  readonly #options: NotesInUseOptions;
  readonly #sender: CommandSender;
  readonly #open = new Map<NoteId, OpenNote>();
  /** Commands from the outbox whose note is still older than the version that they refer to, after a restart. */
  readonly #behind = new Map<NoteId, unknown>();

  /** False while the log is replayed after a start. Until then, the outbox must not change. */
  #isRestored = false;

  constructor(options: NotesInUseOptions, sender: CommandSender) {
    this.#options = options;
    this.#sender = sender;
  }

  get open(): ReadonlyMap<NoteId, OpenNote> {
    return this.#open;
  }

  get behind(): ReadonlyMap<NoteId, unknown> {
    return this.#behind;
  }

  restore(): void {
    this.#isRestored = true;
    for (const [note, kept] of savedSessions(this.#options.outbox.entries())) this.#restoreNote(note, kept);
    for (const [note, kept] of savedSessions(this.#options.unsent)) this.#reportUnsent(note, kept);
  }

  /** Tries again to restore the commands of a note that was behind. */
  retry(note: NoteId): void {
    const kept = this.#behind.get(note);
    if (this.#behind.delete(note)) this.#restoreNote(note, kept);
  }

  create(note: NoteId, title: string): OpenNote {
    const { editor } = this.#options;
    return this.#enter(NoteSession.create({ note, editor, epoch: newEpoch() }, title, Date.now()));
  }

  /** Returns an existing note. */
  take(note: NoteId): OpenNote {
    const present = this.#open.get(note);
    const exists = present === undefined ? this.#options.notes.document(note) !== null : this.exists(present);
    if (!exists && !this.#behind.has(note)) throw noEffectError('unknown-note');
    return this.use(note);
  }

  /** Returns a note that exists or is in the bin. */
  use(note: NoteId): OpenNote {
    const present = this.#open.get(note);
    if (present !== undefined) return present;
    if (this.#behind.has(note)) throw behindError();
    this.dropIdle(); // first, because the new session is idle too
    // An idle session that was dropped left its command numbers in the outbox.
    const opened = this.#begin(note, savedSession(this.#options.outbox.entries(), note));
    if (opened === 'no-note') throw noEffectError('unknown-note');
    if (opened === 'behind') throw behindError();
    return opened;
  }

  /** False if the note is in the bin and no waiting change brings it back, or if a waiting change deletes it. */
  exists({ session }: OpenNote): boolean {
    return !session.isDeleted && (session.isWaiting || this.#options.notes.document(session.note) !== null);
  }

  document(note: NoteId): ReturnType<NotesState['document']> {
    const { notes } = this.#options;
    return notes.document(note) ?? notes.deletedDocument(note);
  }

  /** The note is in the bin, and no waiting change brings it back. */
  leave(open: OpenNote): void {
    const { note } = open.session;
    this.changed.emit({ type: 'deleted', note });
    // A window may still send what was typed before it knew of the deletion.
    if (open.clients > 0) return;
    this.#open.delete(note);
    open.close();
    this.#sender.forget(note);
  }

  forgetIfSaved(note: NoteId): void {
    const isSaved = this.#options.outbox.entries().has(note);
    if (isSaved && this.#isRestored && !this.#behind.has(note)) this.#sender.forget(note);
  }

  /** The note left the bin for ever. Waiting changes of this laptop go into a new note, with the local text. */
  purged(note: NoteId, index: number): void {
    const kept = this.#behind.get(note);
    this.#behind.delete(note);
    const open = this.#open.get(note);
    if (open === undefined) return kept === undefined ? this.forgetIfSaved(note) : this.#rescueSaved(note, kept);
    const { session, title } = open;
    const isWanted = session.changedAtMs !== null && !session.isDeleted;
    this.#open.delete(note);
    open.close();
    open.settleAll(session.isDeleted ? index : noEffectError('note-deleted'));
    if (!session.isDeleted) this.changed.emit({ type: 'deleted', note });
    if (isWanted) this.#rescue(note, title, session.text.toString());
    else this.#sender.forget(note);
    this.#options.noteList.changed(note);
    this.#options.events.updateCounters();
  }

  /** The note could not be created. */
  rejected(open: OpenNote, reason: NoEffectReason): void {
    const { session, title } = open;
    const { note } = session;
    this.#open.delete(note);
    open.close();
    const lost = session.rejected(reason);
    // Callers that still wait get an error instead of the notice about the title.
    const lostTitle = open.hasWaiters ? '' : title;
    open.settleAll(noEffectError(reason));
    if (lost !== null || lostTitle !== '') this.reportLost(note, title, { text: lost?.text ?? lostTitle, reason });
    this.changed.emit({ type: 'deleted', note });
    this.#sender.forget(note);
    this.#options.noteList.changed(note);
    this.#options.events.updateCounters();
  }

  emit(open: OpenNote, change: DocumentChange, by?: EditorId): void {
    const { epoch, version } = open.session.position();
    const { note } = open.session;
    const { fromVersion, updates, pending } = change;
    if (updates.length === 0) this.changed.emit({ type: 'pending', note, epoch, version, pending });
    else this.changed.emit({ type: 'updates', note, epoch, fromVersion, updates, pending, by });
  }

  reportLost(note: NoteId, title: string, { reason, text }: LostEdits): void {
    this.#options.events.notice({ type: 'edit-lost', note, title, reason, text });
  }

  dropIdle(): void {
    if (this.#open.size <= idleSessions) return;
    for (const [note, open] of this.#open) {
      if (this.#open.size <= idleSessions) return;
      if (open.isIdle) this.#open.delete(note);
    }
  }

  #restoreNote(note: NoteId, kept: unknown): void {
    const opened = this.#begin(note, kept);
    if (opened === 'behind') this.#behind.set(note, kept);
    else if (opened === 'no-note') {
      // The note left the bin, or the log has not reached its creation yet. Then the commands wait.
      if (this.#options.notes.isDeleted(note)) this.#rescueSaved(note, kept);
      else this.#behind.set(note, kept);
    } else if (opened.session.isWaiting) {
      this.restored.emit(opened);
      opened.persistInBackground();
    } else if (this.exists(opened)) this.dropIdle();
    else this.leave(opened);
  }

  /** Without a saved base, only the waiting changes are left of the note. */
  #rescueSaved(note: NoteId, kept: unknown): void {
    const text = savedText(kept) ?? unsentText(kept);
    if (text === null) this.#sender.forget(note);
    else this.#rescue(note, '', text);
  }

  /** Creates a new note with the text of one that is gone. */
  #rescue(former: NoteId, title: string, text: string): void {
    const { notes, editor, events } = this.#options;
    // After a crash, the same ID prevents a second copy.
    const note = createHash('sha256').update(`${former} ${editor}`).digest('hex').slice(0, former.length);
    if (this.#open.has(note) || this.#behind.has(note) || notes.document(note) !== null || notes.isDeleted(note))
      return this.#sender.forget(former);
    const open = this.create(note, title);
    if (text !== '') open.session.edit([{ from: 0, to: 0, insert: text }], Date.now());
    open.persist().then(
      () => this.#sender.forget(former),
      () => undefined, // reported by the sender
    );
    this.#options.noteList.changed(note);
    events.updateCounters();
    events.notice({ type: 'note-rescued', note, title, former });
  }

  #begin(note: NoteId, kept: unknown): OpenNote | 'no-note' | 'behind' {
    const { notes, editor } = this.#options;
    const result = NoteSession.open(notes, { note, editor, epoch: newEpoch(), saved: kept, nowMs: Date.now() });
    if (result.type !== 'open') return result.type;
    const open = this.#enter(result.session);
    if (result.lost !== null) this.reportLost(open.session.note, open.title, result.lost);
    return open;
  }

  #enter(session: NoteSession): OpenNote {
    const title = session.title ?? this.document(session.note)?.title ?? '';
    const open = new OpenNote(session, title, this.#sender);
    this.#open.set(session.note, open);
    return open;
  }

  /** Shows the person the text from a damaged outbox that is not in the note. */
  #reportUnsent(note: NoteId, kept: unknown): void {
    const { notes, editor } = this.#options;
    const result = NoteSession.open(notes, { note, editor, epoch: '', saved: kept });
    const lost = result.type === 'open' ? result.lost : null;
    const text = lost?.text ?? unsentText(result.type === 'open' ? result.session.toSave() : kept);
    const title = notes.document(note)?.title ?? '';
    if (text !== null && text !== '') this.reportLost(note, title, { reason: 'damaged', text });
  }
}

function newEpoch(): string {
  return randomBytes(8).toString('hex');
}

function behindError(): ApiError {
  return new ApiError(
    'no-majority',
    'This laptop has edits that need newer changes of this note, and has not received those again yet. The note opens when another laptop of the cluster is reachable.',
  );
}
