import { damagedSnapshotError } from '../../../notes/encoding/snapshot-error.ts';
import { noEdits } from '../../../notes/recent-edits/edit-window.ts';
import { InviteTable } from '../../../notes/state/invite-table.ts';
import { Note } from '../../../notes/state/note.ts';
import { NoteTable } from '../../../notes/state/note-table.ts';
import { Registers } from '../../../notes/state/registers.ts';
import { Roster } from '../../../notes/state/roster.ts';
import { NotesState } from '../../../notes/state/state-machine.ts';
import { isValidTitle } from '../../../notes/text/names.ts';
import type { NoteId } from '../../../notes/types.ts';
import { decodeOpenInvites, type LegacyCommand } from './legacy-commands.ts';
import { LegacyNote, legacyLimits, type LastChange } from './legacy-note.ts';

const invitesRegister = 'raftpad/invites';

/** The 0.1 state machine. */
export class LegacyState {
  readonly notes = new Map<NoteId, LegacyNote>();
  /** Deleted notes, oldest first. Their texts are gone, because there was no bin. */
  readonly deleted = new Set<NoteId>();
  readonly registers = new Map<string, Uint8Array>();
  /** The rules for names and addresses have not changed. */
  readonly roster = new Roster(1);

  apply(command: LegacyCommand, change: LastChange): void {
    const { createNote, renameNote, deleteNote, editNote, setRegister, compareAndSetRegister } = command;
    if (createNote) this.#create(createNote.note ?? '', createNote.title ?? '', change);
    if (renameNote) this.#rename(renameNote.note ?? '', renameNote.title ?? '', change);
    if (deleteNote) this.#delete(deleteNote.note ?? '');
    if (editNote) this.notes.get(editNote.note)?.edit(editNote, change);
    if (setRegister) this.#set(setRegister);
    if (compareAndSetRegister && this.#holds(compareAndSetRegister)) this.#set(compareAndSetRegister);
    if (command.nameCluster) this.roster.nameCluster(command.nameCluster.name ?? '');
    if (command.introduceMember) {
      const { member = '', name = '', addresses } = command.introduceMember;
      this.roster.restore({ member, name, addresses, featureLevel: 1 });
    }
  }

  /**
   * Converts the state to the current format, at feature level 1. Notes keep their version numbers, but have no history
   * or timestamps, because 0.1 stored neither.
   *
   * @param lastIndex later changes are attributed to this log index
   * @throws SnapshotError
   */
  convert(lastIndex: number, nowMs: number): NotesState {
    const noteTable = new NoteTable();
    for (const [note, { title, text, version, lastChange }] of this.notes) {
      const context = { index: Math.min(lastChange.index, lastIndex), member: lastChange.member };
      const empty = Note.create({ type: 'create-note', note, title }, context).capture();
      const refusal = noteTable.restoreNote({ ...empty, text, history: { ...noEdits, version } });
      if (refusal !== null) throw damagedSnapshotError(`a note is invalid (${refusal})`);
    }
    for (const note of this.deleted) noteTable.restorePurged(note);
    const registers = new Registers();
    const invites = new InviteTable();
    for (const [name, value] of this.registers) {
      if (name === invitesRegister) for (const invite of decodeOpenInvites(value, nowMs)) invites.restore(invite);
      else registers.set(name, value);
    }
    return new NotesState(noteTable, registers, this.roster, invites);
  }

  #create(id: NoteId, title: string, change: LastChange): void {
    const isNew = /^[0-9a-f]{32}$/.test(id) && !this.notes.has(id) && !this.deleted.has(id);
    if (isNew && isValidTitle(title) && this.notes.size < legacyLimits.notes) {
      this.notes.set(id, new LegacyNote(title, change));
    }
  }

  #rename(id: NoteId, title: string, change: LastChange): void {
    const note = this.notes.get(id);
    if (note === undefined || !isValidTitle(title)) return;
    note.title = title;
    note.lastChange = change;
  }

  #delete(id: NoteId): void {
    if (!this.notes.delete(id)) return;
    this.deleted.add(id);
    const [oldest = id] = this.deleted;
    if (this.deleted.size > legacyLimits.deletedNotes) this.deleted.delete(oldest);
  }

  #set({ name = '', value }: NonNullable<LegacyCommand['setRegister']>): void {
    const hasRoom = this.registers.has(name) || this.registers.size < legacyLimits.registers;
    if (hasRoom && value !== undefined) this.registers.set(name, value);
  }

  #holds({ name = '', expected }: NonNullable<LegacyCommand['compareAndSetRegister']>): boolean {
    const value = this.registers.get(name);
    return value === undefined || expected === undefined ? value === expected : Buffer.compare(value, expected) === 0;
  }
}
