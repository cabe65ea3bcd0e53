import type { NotesState } from '../../notes/state/state-machine.ts';
import type { Command, NoteId } from '../../notes/types.ts';
import { membersOf } from '../../raft/configuration.ts';
import { SessionTable } from '../../raft/sessions.ts';
import {
  asLogIndex,
  asTerm,
  type CommandEntry,
  type LogEntry,
  type LogIndex,
  type MemberId,
  type SnapshotMetadata,
  type Term,
} from '../../raft/types.ts';
import { nextTurn, type Clock } from '../../system/clock.ts';
import { decodeCommand } from '../raft/command-codec.ts';
import { migrateNotes } from '../raft/migrate-notes.ts';
import { notifyOfRecovery } from '../raft/notify-of-recovery.ts';

const entriesAtOnce = 1_000;

/** Replays a log like a member would. After a gap, it only applies commands that need no earlier state. */
export class LogReplay {
  readonly #notes: NotesState;
  readonly #sessions: SessionTable;
  #lastIndex: LogIndex;
  #completeUpTo: LogIndex;
  #term: Term;
  #configured: Pick<SnapshotMetadata, 'configuration' | 'configurationIndex'> | null;
  #unusable = 0;
  /** The notes created since the last gap, which have all their edits. Null while there is no gap. */
  #completeNotes: Set<NoteId> | null = null;

  constructor(notes: NotesState, snapshot: SnapshotMetadata | null) {
    this.#notes = notes;
    if (snapshot !== null) notes.configured(membersOf(snapshot.configuration), snapshot.configuration.observers);
    this.#sessions = new SessionTable(snapshot?.sessions);
    this.#lastIndex = snapshot?.index ?? asLogIndex(0);
    this.#completeUpTo = this.#lastIndex;
    this.#term = snapshot?.term ?? asTerm(0);
    this.#configured = snapshot;
  }

  get notes(): NotesState {
    return this.#notes;
  }

  /** Returns the snapshot metadata for `notes`, or null before the first entry. */
  metadata(): SnapshotMetadata | null {
    if (this.#configured === null) return null;
    return { ...this.#configured, index: this.#lastIndex, term: this.#term, sessions: this.#sessions.snapshot() };
  }

  get lastIndex(): LogIndex {
    return this.#lastIndex;
  }

  get completeUpTo(): LogIndex {
    return this.#completeUpTo;
  }

  /** The number of readable commands that could not be applied. */
  get unusable(): number {
    return this.#unusable;
  }

  async takeUpTo(upTo: number, entries: readonly LogEntry[], clock: Clock): Promise<void> {
    for (const [count, entry] of entries.entries()) {
      if (entry.index > upTo) break;
      this.#take(entry);
      if (count % entriesAtOnce === 0) await nextTurn(clock);
    }
  }

  #take(entry: LogEntry): void {
    const { index } = entry;
    if (index <= this.#lastIndex) return;
    if (index > this.#lastIndex + 1) {
      this.#completeNotes = new Set();
      // Start a new epoch, so that later stamps do not imply that the missing steps were seen.
      this.#notes.beginEpoch({ index, member: '' }, entry.term);
    }
    this.#lastIndex = index;
    this.#term = entry.term;
    if (entry.kind === 'command') this.#apply(entry);
    if (entry.kind === 'configuration') {
      this.#configured = { configuration: entry.configuration, configurationIndex: index };
      this.#notes.configured(membersOf(entry.configuration), entry.configuration.observers);
      notifyOfRecovery(this.#notes, entry);
    }
    if (this.#completeNotes === null) this.#completeUpTo = index;
  }

  #apply(entry: CommandEntry): void {
    const { index, member, sequence, payload } = entry;
    const disposition = this.#sessions.admit(member, sequence);
    // After a gap, earlier sequence numbers are missing, so `out-of-order` is expected there.
    if (disposition === 'duplicate' || (disposition === 'out-of-order' && this.#completeNotes === null)) return;
    migrateNotes(this.#notes, entry);
    const command = this.#read(payload);
    if (command === null) return;
    if (!this.#fits(command)) {
      this.#unusable += 1;
      return;
    }
    const { events } = this.#notes.apply(this.#renumbered(command, member), { index, member });
    for (const event of events) if (event.type === 'note-created') this.#completeNotes?.add(event.note);
  }

  /** Renumbers commands after a gap, which the note would otherwise reject as out of order. */
  #renumbered(command: Command, member: MemberId): Command {
    if (command.type === 'merge-note' || command.type === 'update-links') return command;
    if (!('sequence' in command) || this.#completeNotes === null || this.#completeNotes.has(command.note))
      return command;
    const sequence = this.#notes.lastSequence(command.note, member) + 1;
    if (command.type !== 'delete-note') return { ...command, sequence };
    return { ...command, sequence, base: this.#notes.document(command.note)?.version ?? 0 };
  }

  #read(payload: Uint8Array): Command | null {
    try {
      const command = decodeCommand(payload, this.#notes.featureLevel);
      const isAboutNotes = command.type === 'digest-mark' || command.type === 'digest-report';
      return isAboutNotes || command.type === 'withhold-lines' ? null : command;
    } catch {
      return null; // an unreadable command has no effect on any member
    }
  }

  #fits(command: Command): boolean {
    if (this.#completeNotes === null) return true;
    switch (command.type) {
      case 'edit-note':
      case 'begin-revision':
      case 'update-links':
        return this.#completeNotes.has(command.note);
      case 'compare-and-set-register':
        return false; // the register's earlier value may be missing
      case 'create-note':
      case 'merge-note': // rejected if its base is missing
      case 'add-history': // rejected if the history differs
      case 'rename-note':
      case 'pin-note':
      case 'settle-doubt':
      case 'record-threads':
      case 'delete-note':
      case 'restore-note':
      case 'erase-notes':
      case 'spare-note':
      case 'empty-bin':
      case 'set-register':
      case 'introduce-member':
      case 'raise-feature-level':
      case 'name-cluster':
      case 'create-invite':
      case 'claim-invite':
      case 'end-invite':
      case 'reopen-invite':
        return true;
      default:
        return command satisfies never;
    }
  }
}
