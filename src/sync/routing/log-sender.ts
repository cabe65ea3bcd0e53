import type { NoteCommand } from '../session/listed-commands.ts';
import type { NoteSession } from '../session/note-session.ts';
import type { CommittedChanges } from './committed-changes.ts';
import type { LeaderContact } from './leader-contact.ts';
import type { LaptopParts, NoteInUse, NotesInUse } from './notes-in-use.ts';
import { routeOf, type EditCaller } from './route.ts';

/**
 * Proposes each note's pending commands, one at a time.
 *
 * Invariant: once a command has been proposed, the outbox either holds it together with its sequence number or doesn't
 * hold it at all. A crash can therefore leave edits in the log that this laptop has forgotten, but a restart never
 * duplicates them.
 */
export class LogSender {
  readonly #parts: LaptopParts;
  readonly #inUse: NotesInUse;
  readonly #contact: Pick<LeaderContact, 'syncStateOf'>;
  readonly #committed: Pick<CommittedChanges, 'settled'>;
  /** Notes whose next command didn't fit in the proposal queue, or is giving way to a merge. */
  readonly #postponed = new Set<NoteSession>();

  constructor(parts: LaptopParts, inUse: NotesInUse, contact: LeaderContact, committed: CommittedChanges) {
    this.#parts = parts;
    this.#inUse = inUse;
    this.#contact = contact;
    this.#committed = committed;
  }

  /** Saves a session's change, and proposes it ahead of the fsync if its route and caller allow. */
  changed(open: NoteInUse, caller: EditCaller): void {
    const isEarly =
      caller !== 'elsewhere' && routeOf(this.#contact.syncStateOf(open.session), 'keystroke') === 'send-early';
    const edit = isEarly ? open.session.log.takeSoleEdit() : null;
    if (edit === null) return this.#inUse.changed(open);
    open.proposal = edit;
    if (caller === 'awaits-commit') {
      this.#inUse.changedWithDeferredSave(open);
      this.#propose(open, edit);
    } else {
      this.#inUse.changed(open);
      this.#parts.outbox.whenCached(() => this.#propose(open, edit));
    }
  }

  /**
   * Marks the session's next command as in flight and proposes it after the fsync. Called on every write of the
   * session.
   */
  launch(session: NoteSession): void {
    const open = this.#inUse.open.get(session.note);
    if (open?.session !== session) return;
    const syncState = this.#contact.syncStateOf(session);
    if (syncState === 'giving-way') this.#postpone(session);
    if (routeOf(syncState, 'keystroke') !== 'send') return;
    const command = session.log.takeForSending();
    if (command === null) return;
    open.proposal = command;
    this.#parts.outbox.afterWrite(() => this.#propose(open, command));
  }

  /** Schedules a write, which in turn calls `launch`. */
  sendWaiting(session: NoteSession): void {
    if (session.isWaiting && !session.hasDraft) this.#parts.outbox.save(session);
  }

  sendPostponed(): void {
    for (const session of [...this.#postponed]) {
      this.#postponed.delete(session);
      if (this.#contact.syncStateOf(session) === 'giving-way') this.#postpone(session);
      else if (this.#inUse.has(session)) this.#parts.outbox.save(session);
    }
  }

  #propose({ session, proposal }: NoteInUse, command: NoteCommand): void {
    if (proposal !== command || !this.#inUse.has(session)) return;
    const result = this.#parts.host.propose(command);
    if (result === 'too-large') this.#committed.settled(command, 0, result);
    if (result !== 'busy') return;
    session.log.sendAgain();
    this.#postpone(session);
  }

  #postpone(session: NoteSession): void {
    this.#postponed.add(session);
    this.#parts.wantsTick();
  }
}
