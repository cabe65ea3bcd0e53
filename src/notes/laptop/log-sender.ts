import type { NoteCommand } from '../session/listed-commands.ts';
import type { NoteSession } from '../session/note-session.ts';
import type { CommittedChanges } from './committed-changes.ts';
import type { LogContact } from './log-contact.ts';
import type { LaptopParts, NoteInUse, NotesInUse } from './notes-in-use.ts';
import { routeOf, type EditCaller } from './route.ts';

/**
 * Proposes the waiting commands of each note, one at a time.
 *
 * The outbox never has a command without its number after the command was proposed. It either has both, or knows nothing of the
 * command. So a crash can leave edits in the log that this laptop has forgotten, but a start never sends them again.
 */
export class LogSender {
  readonly #parts: LaptopParts;
  readonly #inUse: NotesInUse;
  readonly #contact: Pick<LogContact, 'standingOf'>;
  readonly #committed: Pick<CommittedChanges, 'settled'>;
  /** Notes whose next command did not fit into the queue of proposals, or gives way to a merge. */
  readonly #postponed = new Set<NoteSession>();

  constructor(parts: LaptopParts, inUse: NotesInUse, contact: LogContact, committed: CommittedChanges) {
    this.#parts = parts;
    this.#inUse = inUse;
    this.#contact = contact;
    this.#committed = committed;
  }

  /** Saves a change of the session, and sends it early if its route and its caller allow that. */
  changed(open: NoteInUse, caller: EditCaller): void {
    const isEarly = caller !== 'elsewhere' && routeOf(this.#contact.standingOf(open.session), 'key') === 'send-early';
    const edit = isEarly ? open.session.log.takeSoleEdit() : null;
    if (edit === null) return this.#inUse.changed(open);
    open.proposal = edit;
    if (caller === 'awaits-commit') {
      this.#inUse.changedWithoutPromise(open);
      this.#propose(open, edit);
    } else {
      this.#inUse.changed(open);
      this.#parts.outbox.whenCached(() => this.#propose(open, edit));
    }
  }

  /** Puts the next command of a session in flight, and proposes it after the sync. Each write of the session calls this. */
  launch(session: NoteSession): void {
    const open = this.#inUse.open.get(session.note);
    if (open?.session !== session) return;
    const standing = this.#contact.standingOf(session);
    if (standing === 'giving-way') this.#postpone(session);
    if (routeOf(standing, 'key') !== 'send') return;
    const command = session.log.takeForSending();
    if (command === null) return;
    open.proposal = command;
    this.#parts.outbox.afterWrite(() => this.#propose(open, command));
  }

  /** Asks for a write, and so for a `launch`. */
  sendWaiting(session: NoteSession): void {
    if (session.isWaiting && !session.hasDraft) this.#parts.outbox.save(session);
  }

  sendPostponed(): void {
    for (const session of [...this.#postponed]) {
      this.#postponed.delete(session);
      if (this.#contact.standingOf(session) === 'giving-way') this.#postpone(session);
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
