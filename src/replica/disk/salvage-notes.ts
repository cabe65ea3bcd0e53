import { NotesState } from '../../notes/state/state-machine.ts';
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
import { exists } from '../../storage/archive.ts';
import type { SalvagedLog } from '../../storage/log/log-salvage.ts';
import { openSnapshotStore } from '../../storage/snapshot/snapshot-store.ts';
import type { StoragePorts } from '../../storage/data-directory.ts';
import type { SnapshotStore } from '../../storage/types.ts';
import { nextTurn, type Clock } from '../../system/clock.ts';
import { isIoError } from '../../storage/errors.ts';
import { decodeCommand } from '../raft/command-codec.ts';
import { migrateNotes } from '../raft/migrate-notes.ts';
import { notifyOfRecovery } from '../raft/notify-of-recovery.ts';
import { messageOf } from '../errors.ts';
import { decodeSnapshotMetadata, restoreState } from './restore-state.ts';

/** The readable notes of a member whose log or snapshots are damaged. */
export interface ReadableNotes {
  readonly notes: NotesState;
  /** The index of the last entry in `notes`, at least 1. */
  readonly index: LogIndex;
  /** What a snapshot of `notes` needs, or null before the first entry. */
  readonly metadata: SnapshotMetadata | null;
  /** All entries up to this index were readable. */
  readonly completeUpTo: LogIndex;
  /** The index of the last known entry, readable or not. */
  readonly reached: LogIndex;
  /** Technical descriptions of the unreadable parts, in English. Programs must not depend on the wording. */
  readonly missing: readonly string[];
}

/**
 * Restores notes from the newest readable snapshot and the log after it, without modifying any files.
 *
 * After a gap in the log, edits to older notes are skipped, because the ones before them may be missing. Commands that
 * need no earlier state still apply: new notes and their edits, titles, deletions, names and registers.
 *
 * @param upTo the last entry to use. Later entries may never have been committed.
 */
export async function readNotes(
  snapshotsPath: string,
  log: SalvagedLog,
  upTo: number,
  ports: StoragePorts,
): Promise<ReadableNotes> {
  const missing = log.problems.slice(0, maxProblems).map(shortened);
  const { snapshot, notes } = await newestReadable(snapshotsPath, missing, upTo, ports);
  const replay = new LogReplay(notes, snapshot);
  await replay.takeUpTo(upTo, log.entries, ports.clock);
  const { completeUpTo, lastIndex, unusable } = replay;
  const reached = asLogIndex(Math.max(Math.min(log.reachedIndex, upTo), lastIndex));
  if (completeUpTo < reached) {
    missing.push(
      `Some of the entries ${completeUpTo + 1} to ${reached} cannot be read` +
        (unusable === 0 ? '.' : `, so ${unusable} later changes cannot be applied.`),
    );
  }
  return {
    notes,
    index: asLogIndex(Math.max(lastIndex, 1)),
    metadata: replay.metadata(),
    completeUpTo,
    reached,
    missing,
  };
}

/** Rebuilds an earlier state of a running member. Returns null if its snapshots and `entries` no longer reach back to `index`. */
export async function replayUpTo(
  index: number,
  store: SnapshotStore,
  entries: readonly LogEntry[],
  clock: Clock,
): Promise<LogReplay | null> {
  const stored = store.all.find(({ id }) => id.index <= index);
  // A newer snapshot may replace this one while it is being read.
  const notes = stored === undefined ? new NotesState() : await restoreState(clock, store, stored).catch(() => null);
  if (notes === null) return null;
  const replay = new LogReplay(notes, stored === undefined ? null : decodeSnapshotMetadata(stored.metadata));
  await replay.takeUpTo(index, entries, clock);
  return replay.completeUpTo === index ? replay : null;
}

const entriesAtOnce = 1_000;
const maxProblems = 50;
const shortened = (problem: string): string => problem.slice(0, 500);

async function newestReadable(
  path: string,
  missing: string[],
  upTo: number,
  ports: StoragePorts,
): Promise<{ readonly snapshot: SnapshotMetadata | null; readonly notes: NotesState }> {
  const none = { snapshot: null, notes: new NotesState() };
  // Opening the store would create the folder, and the real one could then be archived under another name.
  if (!(await exists(path, ports.files))) return none;
  try {
    const { store, damaged } = await openSnapshotStore(path, ports);
    for (const error of damaged) missing.push(shortened(error.message));
    for (const stored of store.all.filter(({ id }) => id.index <= upTo)) {
      try {
        return {
          snapshot: decodeSnapshotMetadata(stored.metadata),
          notes: await restoreState(ports.clock, store, stored),
        };
      } catch (error) {
        if (isIoError(error)) throw error;
        missing.push(shortened(`The snapshot of entry ${stored.id.index} cannot be read: ${messageOf(error)}`));
      }
    }
  } catch (error) {
    if (isIoError(error)) throw error;
    missing.push(shortened(`The snapshots cannot be read: ${messageOf(error)}`));
  }
  return none;
}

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
