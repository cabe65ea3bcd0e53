import type { Text } from '@codemirror/state';
import { Hasher } from '../encoding/hash128.ts';
import type { Hash128 } from '../encoding/hash128.ts';
import type { LevelRules } from '../feature-levels.ts';
import { applied, noEffect } from './apply-result.ts';
import type { ApplyResult } from './apply-result.ts';
import { Bin, movedFlag } from './bin.ts';
import type { BinnedNote, DeletedNoteCapture } from './bin.ts';
import { isThreadChanges } from './closed-threads.ts';
import { HistoryBudget } from './history-budget.ts';
import type { LinksCommand } from './link-update.ts';
import { previewOf } from '../text/preview.ts';
import { Note } from './note.ts';
import type { NoteCapture } from './note-capture.ts';
import { isValidId, sanitizeTime } from './valid-values.ts';
import type {
  CreateCommand,
  DeleteCommand,
  MergeWarningCommand,
  EditCommand,
  PinCommand,
  RenameCommand,
  RestoreCommand,
  RevisionCommand,
  ThreadsCommand,
} from './note.ts';
import { evaluateDraft } from './note-merge.ts';
import type { ProposedDraft } from './note-merge.ts';
import type { Revisions } from '../revisions/revisions.ts';
import type { Writer } from '../stamps/version-vector.ts';
import { RevisionBudget } from './revision-budget.ts';
import { isValidTitle } from '../text/names.ts';
import type { LazyHash } from './state-digest.ts';
import {
  blankTombstone,
  decodeTombstone,
  mergeTombstones,
  tombstoneOf,
  writeTombstone,
  type Tombstone,
} from './tombstone.ts';
import { limits } from '../types.ts';
import type {
  ApplyContext,
  Command,
  DeletedNote,
  NoEffectReason,
  NoteId,
  NotesEvent,
  NoteSummary,
  NoteTitles,
  SparedNote,
} from '../types.ts';

type EmptyBinCommand = Extract<Command, { type: 'empty-bin' }>;
type SpareCommand = Extract<Command, { type: 'spare-note' }>;
type EraseCommand = Extract<Command, { type: 'erase-notes' }>;

/** All notes, the bin, and the tombstones of permanently deleted notes. */
export class NoteTable {
  readonly #notes = new Map<NoteId, Note>();
  readonly #bin = new Bin();
  readonly #revisionBudget = new RevisionBudget();
  readonly #historyBudget = new HistoryBudget();
  /** Permanently deleted notes. The oldest are dropped beyond the limit. */
  readonly #tombstones = new Map<NoteId, Tombstone>();
  /** The notes that have `sparings`. */
  readonly #spared = new Set<Note>();
  #purgedHash: Hash128 | null = null;
  #writer: Writer | null;

  constructor(writer: Writer | null = null) {
    this.#writer = writer;
  }

  /** The writer of the log in this epoch. Null at feature level 1. */
  get writer(): Writer | null {
    return this.#writer;
  }

  /** Switches the log to a new writer name. The first call also stamps all existing notes. */
  useWriter(writer: Writer): void {
    if (this.#writer === null) {
      // At level 1, a link opens the most recently changed note with that title. Rank the notes so that it still does.
      const notes = [...this.#notes.values()].sort((a, b) => b.changedIndex - a.changedIndex);
      for (const [rank, note] of [...notes, ...this.#bin.notes().map((binned) => binned.note)].entries())
        note.beginStamps(writer, rank);
    }
    this.#writer = writer;
  }

  create(command: CreateCommand, context: ApplyContext, rules: LevelRules): ApplyResult {
    const { note: id, title } = command;
    if (!isNoteId(id)) return noEffect('bad-id');
    if (!isValidTitle(title)) return noEffect('bad-title');
    if (this.#notes.has(id)) return noEffect('note-exists');
    if (this.isDeleted(id)) return noEffect('note-deleted');
    if (this.#notes.size >= limits.notes) return noEffect('too-many');
    const { dated, ...undated } = command;
    const kept = dated === true && rules.keepsDates ? command : undated;
    this.#notes.set(id, Note.create(kept, context, this.#writer !== null));
    return applied({ type: 'note-created', note: id });
  }

  rename(command: RenameCommand, context: ApplyContext, rules: LevelRules): ApplyResult {
    const note = this.#require(command.note);
    if (typeof note === 'string') return noEffect(note);
    const refusal = note.rename(command, context, rules, this.#writer);
    if (refusal !== null) return noEffect(refusal);
    return applied(...this.#comeBack(note, context), { type: 'note-renamed', note: note.id });
  }

  pin(command: PinCommand, context: ApplyContext, rules: LevelRules): ApplyResult {
    const note = this.#require(command.note);
    const refusal = typeof note === 'string' ? note : note.pin(command, context, rules);
    return refusal === null ? applied({ type: 'note-pinned', note: command.note }) : noEffect(refusal);
  }

  settleWarning(command: MergeWarningCommand, context: ApplyContext, rules: LevelRules): ApplyResult {
    if (!rules.storesWarnings) return noEffect('bad-command');
    const note = this.#require(command.note);
    const refusal = typeof note === 'string' ? note : note.settleWarning(command, context);
    return refusal === null ? applied({ type: 'warning-settled', note: command.note }) : noEffect(refusal);
  }

  recordThreads(command: ThreadsCommand, context: ApplyContext, rules: LevelRules): ApplyResult {
    if (!rules.keepsClosedThreads || !isThreadChanges(command.threads)) return noEffect('bad-command');
    const note = this.#require(command.note);
    const refusal = typeof note === 'string' ? note : note.recordThreads(command, context, rules);
    return refusal === null ? applied({ type: 'threads-recorded', note: command.note }) : noEffect(refusal);
  }

  edit(command: EditCommand, context: ApplyContext, rules: LevelRules): ApplyResult {
    const note = this.#require(command.note);
    if (typeof note === 'string') return noEffect(note);
    const { revisions } = note;
    const result = note.edit(command, context, rules, this.#writer);
    if (result.type === 'refused') return noEffect(result.reason);
    this.#countEdited(note, revisions, rules);
    const { edit } = result;
    return {
      outcome: { type: 'edited', version: edit.version },
      events: [...this.#comeBack(note, context), { type: 'note-edited', note: note.id, ...edit }],
    };
  }

  /** Merges a draft into its note, which it creates if necessary. A rejected draft changes nothing. */
  merge(draft: ProposedDraft, context: ApplyContext, rules: LevelRules): ApplyResult {
    const { note: id, atMs } = draft.command;
    if (this.#writer === null) return noEffect('bad-command');
    if (!isNoteId(id)) return noEffect('bad-id');
    const known = this.#require(id);
    if (typeof known === 'string' && known !== 'unknown-note') return noEffect(known);
    const isNew = known === 'unknown-note';
    if (isNew && this.#notes.size >= limits.notes) return noEffect('too-many');
    const note = isNew
      ? Note.create(
          { type: 'create-note', note: id, title: draft.delta.title.text, atMs: sanitizeTime(atMs) },
          context,
          true,
        )
      : known;
    const merge = evaluateDraft(draft, { note, isNew, writer: this.#writer, rules }, context);
    if (typeof merge === 'string') return noEffect(merge);

    const { revisions, title } = note;
    const edit = note.merge(merge, context, rules);
    if (isNew) this.#notes.set(id, note);
    this.#countEdited(note, revisions, rules);
    const events: NotesEvent[] = isNew ? [{ type: 'note-created', note: id }] : [];
    const isWriting = merge.isWriting || !rules.knowsMechanicalEdits;
    if (merge.lastChange !== null && isWriting) events.push(...this.#comeBack(note, merge.lastChange));
    if (note.title !== title) events.push({ type: 'note-renamed', note: id });
    return {
      outcome: { type: 'edited', version: edit.version },
      events: [...events, { type: 'note-edited', note: id, ...edit }],
    };
  }

  /** Leaves a deleted note in the bin. */
  addHistory(id: NoteId, ...[history, sender, rules]: Parameters<Note['addHistory']>): ApplyResult {
    const note = this.#require(id);
    if (typeof note === 'string') return noEffect(note);
    const { revisions } = note;
    const refusal = note.addHistory(history, sender, rules);
    if (refusal !== null) return noEffect(refusal);
    this.#revisionBudget.changed(note, revisions, rules);
    return applied({ type: 'history-added', note: id });
  }

  /** Has no effect on a note in the bin. */
  updateLinks(command: LinksCommand, context: ApplyContext, rules: LevelRules): ApplyResult {
    if (this.#writer === null) return noEffect('bad-command');
    const note = this.#notes.get(command.note);
    if (note === undefined) return noEffect(this.isDeleted(command.note) ? 'note-deleted' : 'unknown-note');
    if (this.find(command.target)?.titles.at(-1)?.index !== command.titledIndex) return noEffect('note-changed');
    const { revisions } = note;
    const result = note.updateLinks(command, context, rules, this.#writer);
    if (result.type === 'refused') return noEffect(result.reason);
    this.#countEdited(note, revisions, rules);
    const { edit } = result;
    return {
      outcome: { type: 'edited', version: edit.version },
      events: [{ type: 'note-edited', note: note.id, ...edit }],
    };
  }

  beginRevision(command: RevisionCommand, context: ApplyContext, rules: LevelRules): ApplyResult {
    const note = this.#require(command.note);
    if (typeof note === 'string') return noEffect(note);
    const { revisions } = note;
    const refusal = note.beginRevision(command, context, rules);
    if (refusal !== null) return noEffect(refusal);
    this.#revisionBudget.changed(note, revisions, rules);
    return applied();
  }

  delete(command: DeleteCommand, context: ApplyContext, rules: LevelRules, isObserver: boolean): ApplyResult {
    const note = this.#require(command.note);
    if (typeof note === 'string') return noEffect(note);
    const { id } = note;
    const refusal = note.count(command, context);
    if (refusal !== null) return noEffect(refusal);
    if (!this.#notes.has(id)) return noEffect('note-deleted');
    const deletedBy = context.member;
    const changedBy = note.changedSince(command.base, deletedBy);
    if (changedBy !== null) return noEffect('note-changed', { type: 'note-returned', note: id, changedBy, deletedBy });
    const needsRoom = rules.refusesWhenBinIsFull || (isObserver && rules.guardsBin);
    if (needsRoom && !this.#bin.hasRoomFor(note)) return noEffect('bin-full');
    this.#notes.delete(id);
    const mark = rules.knowsMoves ? movedFlag(command) : {};
    this.#bin.add(note, context, { atMs: sanitizeTime(command.atMs), ...mark });
    return applied({ type: 'note-deleted', note: id }, ...this.#purged(this.#bin.evict(note), rules));
  }

  restore(command: RestoreCommand, context: ApplyContext, rules: LevelRules): ApplyResult {
    const note = this.#require(command.note);
    if (typeof note === 'string') return noEffect(note);
    const refusal = note.count(command, context);
    if (refusal !== null) return noEffect(refusal);
    if (this.#notes.has(note.id)) return noEffect('note-exists');
    this.#takeOut(note);
    if (rules.recordsRestores) note.recordRestore(context.index);
    return applied({ type: 'note-restored', note: note.id });
  }

  erase(
    { notes: ids, upTo = Infinity, tombstone, atMs }: EraseCommand,
    { member }: ApplyContext,
    rules: LevelRules,
  ): ApplyResult {
    const carried = tombstone && decodeTombstone(tombstone, rules);
    const maxNotes = carried === undefined ? limits.erasedNotes : 1;
    if (!rules.recordsErasures || carried === null || ids.length > maxNotes) return noEffect('bad-command');
    if (!ids.every(isNoteId)) return noEffect('bad-id');
    const events: NotesEvent[] = [];
    for (const id of ids) {
      const note = this.find(id);
      if (note === undefined) {
        if (carried !== undefined) events.push(...this.#adoptTombstone(id, carried));
        continue;
      }
      const capture = note.capture();
      if ((this.inBin(id)?.deletion.index ?? Math.max(capture.changedIndex, capture.restoredIndex)) > upTo) continue;
      const erasure = { by: member, atMs: sanitizeTime(atMs), ...carried?.erasure, authors: note.authors() };
      this.#purge(note, mergeTombstones({ ...tombstoneOf(capture), erasure }, carried ?? blankTombstone));
      events.push({ type: 'note-purged', note: id });
    }
    return applied(...events);
  }

  spare({ note: id, epoch, erasedBy }: SpareCommand, rules: LevelRules): ApplyResult {
    if (!rules.recordsSparings || !Number.isSafeInteger(epoch) || epoch < 0) return noEffect('bad-command');
    if (erasedBy !== '' && !isValidId(erasedBy)) return noEffect('bad-id');
    const note = this.find(id);
    if (note === undefined) return noEffect(this.isPurged(id) ? 'note-deleted' : 'unknown-note');
    note.spare({ epoch, erasedBy });
    this.#spared.add(note);
    return applied();
  }

  sparedNotes(): SparedNote[] {
    return [...this.#spared].flatMap(({ id, sparings }) => sparings.map((sparing) => ({ note: id, ...sparing })));
  }

  /** See `NotesState.discard`. */
  discard(id: NoteId): void {
    const note = this.find(id);
    if (note !== undefined) this.#purge(note, blankTombstone);
  }

  emptyBin({ upTo, only, tombstone }: Omit<EmptyBinCommand, 'type'>, rules: LevelRules): ApplyResult {
    const carried = tombstone && decodeTombstone(tombstone, rules);
    if (carried === null) return noEffect('bad-command');
    const seen = this.#bin
      .notes()
      .filter(({ note, deletion }) => deletion.index <= upTo && (only === undefined || note.id === only));
    const events = this.#purged(seen.map(({ note }) => note).reverse(), rules);
    if (carried !== undefined && isNoteId(only) && this.find(only) === undefined)
      events.push(...this.#adoptTombstone(only, carried));
    return applied(...events);
  }

  find(id: NoteId): Note | undefined {
    return this.#notes.get(id) ?? this.#bin.get(id)?.note;
  }

  outsideBin(id: NoteId): Note | undefined {
    return this.#notes.get(id);
  }

  inBin(id: NoteId): BinnedNote | undefined {
    return this.#bin.get(id);
  }

  /** Returns the wanted notes, most recently changed first. */
  summaries(isWanted: (note: NoteId, title: string) => boolean): NoteSummary[] {
    return [...this.#notes.values()]
      .filter(({ id, title }) => isWanted(id, title))
      .map((note) => note.summary())
      .sort((a, b) => b.changedIndex - a.changedIndex || (a.note < b.note ? -1 : 1));
  }

  /** Returns the notes whose last change is by `member`. */
  lastChangedBy(member: string): NoteId[] {
    return [...this.#notes.values()].filter((note) => note.changedBy === member).map(({ id }) => id);
  }

  /** Returns the titles and texts of all notes, most recently changed first. */
  texts(): { readonly note: NoteId; readonly title: string; readonly text: Text }[] {
    return [...this.#notes.values()]
      .sort((a, b) => b.changedIndex - a.changedIndex)
      .map(({ id, title, text }) => ({ note: id, title, text }));
  }

  allTitles(): NoteTitles[] {
    const titlesOf = ({ id, title, titles }: Note, deletedIndex: number | null): NoteTitles => ({
      note: id,
      titles: titles.length > 0 ? titles : [{ title, index: 0 }],
      deletedIndex,
    });
    const binned = this.#bin.notes().map(({ note, deletion }) => titlesOf(note, deletion.index));
    return [...Array.from(this.#notes.values(), (note) => titlesOf(note, null)), ...binned];
  }

  /** Returns the notes in the bin, most recently deleted first. */
  deletedNotes(): DeletedNote[] {
    return this.#bin.notes().map(({ note, deletion: { by, atMs, bytes, moved } }) => {
      const { id, title, text } = note;
      return {
        note: id,
        title,
        preview: previewOf(text),
        deletedBy: by,
        deletedAtMs: atMs,
        bytes,
        ...movedFlag({ moved }),
      };
    });
  }

  fitsInBin(id: NoteId): boolean {
    const note = this.#notes.get(id);
    return note === undefined || this.#bin.hasRoomFor(note);
  }

  /** Whether the note is in the bin or has been permanently deleted. */
  isDeleted(id: NoteId): boolean {
    return this.#bin.get(id) !== undefined || this.#tombstones.has(id);
  }

  isPurged(id: NoteId): boolean {
    return this.#tombstones.has(id);
  }

  get noteCount(): number {
    return this.#notes.size;
  }

  /** Returns the notes in the order of creation, which is the same on all members. */
  captures(): NoteCapture[] {
    return Array.from(this.#notes.values(), (note) => note.capture());
  }

  binCaptures(): DeletedNoteCapture[] {
    return this.#bin.captures();
  }

  /** Returns the permanently deleted notes, in the order they were purged. */
  purgedNotes(): NoteId[] {
    return [...this.#tombstones.keys()];
  }

  tombstone(id: NoteId): Tombstone {
    return this.#tombstones.get(id) ?? blankTombstone;
  }

  // The next three methods read a snapshot. They return the reason for a rejection, or null.

  restoreNote(capture: NoteCapture): NoEffectReason | null {
    if (!isValidTitle(capture.title)) return 'bad-title';
    if (this.#notes.has(capture.id)) return 'note-exists';
    if (this.#notes.size >= limits.notes) return 'too-many';
    const note = new Note(capture);
    this.#notes.set(note.id, note);
    return this.#countRestored(note);
  }

  restoreBinned({ note, deletion }: DeletedNoteCapture): NoEffectReason | null {
    if (!isValidTitle(note.title)) return 'bad-title';
    if (this.find(note.id) !== undefined) return 'note-exists';
    const restored = new Note(note);
    this.#bin.restore(restored, deletion);
    return this.#countRestored(restored);
  }

  restorePurged(id: NoteId, tombstone = blankTombstone): NoEffectReason | null {
    if (this.find(id) !== undefined) return 'note-exists';
    if (this.#tombstones.has(id)) return 'note-deleted';
    if (this.#tombstones.size >= limits.deletedNotes) return 'too-many';
    this.#tombstones.set(id, tombstone);
    this.#purgedHash = null;
    return null;
  }

  /** Yields the hashes of the notes in creation order, then those of the bin and the tombstones. */
  *hashings(): Generator<LazyHash> {
    for (const note of this.#notes.values()) yield note.hashing();
    yield* this.#bin.hashings();
    yield (this.#purgedHash ??= hashOfAll(this.#tombstones));
    if (this.#writer !== null) yield new Hasher().text(this.#writer).finish();
  }

  #countEdited(note: Note, before: Revisions, rules: LevelRules): void {
    this.#revisionBudget.changed(note, before, rules);
    this.#historyBudget.count(note);
    this.#historyBudget.enforce();
  }

  #countRestored(note: Note): NoEffectReason | null {
    if (note.sparings.length > 0) this.#spared.add(note);
    this.#historyBudget.count(note);
    this.#revisionBudget.add(note);
    return this.#revisionBudget.isExceeded ? 'too-large' : null;
  }

  /** Returns a note that exists or can be restored, or else the reason to reject the command. */
  #require(id: NoteId): Note | NoEffectReason {
    const note = this.find(id);
    if (note === undefined) return this.#tombstones.has(id) ? 'note-deleted' : 'unknown-note';
    return this.#notes.has(id) || this.#notes.size < limits.notes ? note : 'too-many';
  }

  /** Takes a note that was just changed out of the bin. */
  #comeBack(note: Note, { member }: ApplyContext): NotesEvent[] {
    const binned = this.#bin.get(note.id);
    if (binned === undefined) return [];
    this.#takeOut(note);
    return [{ type: 'note-returned', note: note.id, changedBy: member, deletedBy: binned.deletion.by }];
  }

  #takeOut(note: Note): void {
    this.#bin.remove(note.id);
    this.#notes.set(note.id, note);
  }

  #purged(notes: readonly Note[], rules: LevelRules): NotesEvent[] {
    for (const note of notes) this.#purge(note, rules.keepsTombstones ? tombstoneOf(note.capture()) : blankTombstone);
    return notes.map(({ id }) => ({ type: 'note-purged', note: id }));
  }

  #purge(note: Note, tombstone: Tombstone): void {
    this.#notes.delete(note.id);
    this.#bin.remove(note.id);
    this.#spared.delete(note);
    this.#historyBudget.remove(note);
    this.#revisionBudget.remove(note);
    this.#setTombstone(note.id, tombstone);
  }

  /** Even a note that this log never had needs a tombstone, or another laptop could still commit it. */
  #adoptTombstone(id: NoteId, carried: Tombstone): NotesEvent[] {
    const isNew = !this.#tombstones.has(id);
    this.#setTombstone(id, mergeTombstones(this.tombstone(id), carried));
    return isNew ? [{ type: 'note-purged', note: id }] : [];
  }

  #setTombstone(id: NoteId, tombstone: Tombstone): void {
    this.#tombstones.set(id, tombstone);
    this.#purgedHash = null;
    for (const oldest of this.#tombstones.keys()) {
      if (this.#tombstones.size <= limits.deletedNotes) break;
      this.#tombstones.delete(oldest);
    }
  }
}

function hashOfAll(tombstones: ReadonlyMap<NoteId, Tombstone>): Hash128 {
  const hasher = new Hasher().number(tombstones.size);
  for (const [id, tombstone] of tombstones) {
    hasher.text(id);
    // Skip blank tombstones, so that digests at the released feature levels stay the same.
    if (tombstone.vector.size > 0 || tombstone.erasure !== undefined) writeTombstone(hasher, tombstone);
  }
  return hasher.finish();
}

function isNoteId(id: unknown): id is NoteId {
  return typeof id === 'string' && /^[0-9a-f]{32}$/.test(id);
}
