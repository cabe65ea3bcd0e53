import { Text } from '@codemirror/state';
import { ByteQueue } from '../encoding/byte-queue.ts';
import { ByteReader, decodeString } from '../encoding/byte-reader.ts';
import { ByteWriter } from '../encoding/byte-writer.ts';
import { rulesOf, type LevelRules } from '../feature-levels.ts';
import { supportedFeatureLevel } from '../supported-level.ts';
import { maxRecordBytes } from '../recent-edits/edit-record.ts';
import { Revisions } from '../revisions/revisions.ts';
import { movedFlag, type DeletedNoteCapture } from './bin.ts';
import { decodeClosedThreads, noClosedThreads } from './closed-threads.ts';
import { HistoryReader } from './history-reader.ts';
import { InviteTable, inviteKeyBytes } from './invite-table.ts';
import type { InviteState } from './invite-table.ts';
import { MemberColors } from './member-colors.ts';
import { isValidId } from './valid-values.ts';
import { noSparings, type EditorProgress, type LastChangeInfo, type NoteCapture } from './note-capture.ts';
import { isLogWriter, isVouchingLog, isWriter } from '../stamps/version-vector.ts';
import { maxWarningBytes, parseWarnings } from './note-warnings.ts';
import { packedStamps, type SnapshotOrigin } from './note-stamps.ts';
import { parseStaged, StagedMerges } from './staged-merges.ts';
import { NoteTable } from './note-table.ts';
import { maxRegisters, Registers } from './registers.ts';
import { Roster } from './roster.ts';
import { damagedSnapshotError, SnapshotError } from '../encoding/snapshot-error.ts';
import {
  textBlockLength,
  deletedPerBlock,
  historyBlockBytes,
  idLength,
  magic,
  stampBlockBytes,
} from './state-format.ts';
import { NotesState } from './state-machine.ts';
import { blankTombstone, readTombstone } from './tombstone.ts';
import { isValidTitle } from '../text/names.ts';
import { limits } from '../types.ts';
import type { EditorId, TitleRecord, NoEffectReason, NoteId, Sparing } from '../types.ts';

const newestRules = rulesOf(supportedFeatureLevel);
/** The largest blocks contain edits, revisions or merge warnings. */
const maxBlockBytes = Math.max(historyBlockBytes + maxRecordBytes + 8, newestRules.noteRevisionBytes, maxWarningBytes);
/** An upper bound on a note's encoded stamps. In the worst case, every line has a different writer and editor. */
const maxStampBytes = 512 * limits.noteLength;
const headerLength = magic.length + 1;

/** A generator-based parser that is fed one block per `yield`. */
type BlockParser<Result> = Generator<void, Result, Uint8Array>;

/** Restores the state from a snapshot. Throws a `SnapshotError`. */
export function restoreState(chunks: Iterable<Uint8Array>): NotesState {
  const restorer = new StateRestorer();
  for (const chunk of chunks) restorer.push(chunk);
  return restorer.finish();
}

/**
 * Restores the state from a snapshot that arrives in chunks of any size. Each call only processes its own bytes, so
 * other work can run in between.
 *
 * All data is checked against the limits and requirements of `apply`, so that `apply` never throws for a restored
 * state. Histories are checked but remain packed (see `NoteHistory`).
 */
export class StateRestorer {
  readonly #origin: SnapshotOrigin;
  readonly #queue = new ByteQueue();
  /** Null until the header has arrived. */
  #parser: BlockParser<NotesState> | null = null;
  #state: NotesState | null = null;
  #failure: SnapshotError | null = null;

  constructor(origin: SnapshotOrigin = 'outside') {
    this.#origin = origin;
  }

  /** Throws a `SnapshotError` as soon as the snapshot proves invalid, after which it must not be called again. */
  push(bytes: Uint8Array): void {
    if (this.#failure !== null) throw this.#failure;
    this.#queue.push(bytes);
    try {
      this.#parse();
    } catch (error) {
      if (error instanceof SnapshotError) this.#failure = error;
      throw error;
    }
  }

  /** Returns the state after the last chunk. Throws a `SnapshotError` if the snapshot is incomplete. */
  finish(): NotesState {
    if (this.#failure !== null) throw this.#failure;
    if (this.#state === null) throw new SnapshotError('incomplete', 'The snapshot of the notes is incomplete.');
    return this.#state;
  }

  #parse(): void {
    if (this.#parser === null) {
      this.#checkMagic();
      if (this.#queue.length < headerLength) return;
      const version = this.#queue.take(headerLength)[magic.length] ?? 0;
      if (version > newestRules.snapshotFormat)
        throw new SnapshotError(
          'newer-format',
          `The snapshot of the notes has format ${version}, which this version of the app does not know. Update it.`,
        );
      if (version === 0) throw damagedSnapshotError('format 0 does not exist');
      this.#parser = parseState(version, this.#origin);
      this.#parser.next(); // runs until the parser waits for the first block
    }
    for (let block = this.#nextBlock(); block !== null; block = this.#nextBlock()) {
      const next = this.#parser.next(block);
      if (next.done === true) this.#state = next.value;
    }
    if (this.#state !== null && this.#queue.length > 0) throw damagedSnapshotError('extra bytes follow its end');
  }

  #checkMagic(): void {
    const start = this.#queue.peek(Math.min(this.#queue.length, magic.length));
    if (!start.every((byte, i) => byte === magic[i]))
      throw new SnapshotError('not-a-snapshot', 'This is not a snapshot of the notes.');
  }

  #nextBlock(): Uint8Array | null {
    if (this.#state !== null || this.#queue.length < 4) return null;
    const length = this.#queue.peek(4).reduceRight((sum, byte) => sum * 256 + byte, 0);
    if (length > maxBlockBytes) throw damagedSnapshotError('a block is too long');
    if (this.#queue.length < 4 + length) return null;
    this.#queue.take(4);
    return this.#queue.take(length);
  }
}

function* parseState(format: number, origin: SnapshotOrigin): BlockParser<NotesState> {
  const sizes = new ByteReader(yield);
  const notes = sizes.number(limits.notes);
  const binned = sizes.number(limits.notes);
  const deleted = sizes.number(limits.deletedNotes);
  const registerCount = sizes.number(maxRegisters);
  const members = sizes.number(limits.rosterEntries);
  const featureLevel = sizes.number();
  const inviteCount = sizes.number(limits.invites);
  const clusterName = sizes.text();

  if (featureLevel > supportedFeatureLevel) {
    throw new SnapshotError(
      'newer-format',
      `The notes use feature level ${featureLevel}, which this version of the app does not support. Update it.`,
    );
  }
  const rules = rulesOf(featureLevel);
  if (format !== rules.snapshotFormat)
    throw damagedSnapshotError(`feature level ${featureLevel} does not have format ${format}`);
  const writer = rules.hasStamps ? sizes.text() : null;
  const isValidLog = (name: string): boolean =>
    rules.vouches ? isVouchingLog(name) : isWriter(name) && isLogWriter(name);
  if (writer !== null && !isValidLog(writer)) throw damagedSnapshotError('the log has no valid writer');
  const stagedCount = rules.hasStamps ? sizes.number(limits.stagedMerges) : 0;
  sizes.end();
  const noteTable = new NoteTable(writer);
  for (let i = 0; i < notes; i += 1) accept(noteTable.restoreNote(yield* parseNote(rules, origin)));
  for (let i = 0; i < binned; i += 1) accept(noteTable.restoreBinned(yield* parseBinned(rules, origin)));
  for (let left = deleted; left > 0; left -= deletedPerBlock)
    yield* parsePurged(noteTable, Math.min(left, deletedPerBlock), rules);
  const registers = new Registers();
  for (let i = 0; i < registerCount; i += 1) {
    const block: Uint8Array = yield;
    const reader = new ByteReader(block);
    const name = reader.text();
    if (registers.get(name) !== null) throw damagedSnapshotError('a register exists twice');
    // Copy the value, because the queue reuses the block's memory.
    const set = registers.set(name, new Uint8Array(block.subarray(reader.position)));
    if (set.type !== 'set') throw damagedSnapshotError('a register exceeds a limit');
  }
  const roster = new Roster(featureLevel);
  if (clusterName !== '') accept(roster.nameCluster(clusterName));
  for (let i = 0; i < members; i += 1) {
    const reader = new ByteReader(yield);
    const member = reader.text();
    if (roster.entry(member) !== undefined) throw damagedSnapshotError('a member exists twice');
    const name = reader.text();
    const level = reader.number();
    const label = rules.labelsLaptops ? reader.text() : '';
    const formerCount = rules.keepsFormerNames ? reader.number(limits.formerNames) : 0;
    const formerNames = Array.from({ length: formerCount }, () => reader.text());
    const addresses: string[] = [];
    while (!reader.atEnd && addresses.length <= limits.addresses) addresses.push(reader.text());
    reader.end();
    accept(roster.restore({ member, name, label, addresses, featureLevel: level, formerNames }));
  }
  const invites = new InviteTable();
  for (let i = 0; i < inviteCount; i += 1) {
    const reader = new ByteReader(yield);
    const id = reader.text();
    const publicKey = reader.bytes(inviteKeyBytes);
    const inviter = reader.text();
    const durationMs = reader.number();
    accept(invites.restore({ id, publicKey, inviter, durationMs, state: readInviteState(reader, rules) }));
    reader.end();
  }
  const colors = new MemberColors();
  const reader = new ByteReader(yield);
  while (!reader.atEnd) accept(colors.restore(reader.text(), reader.number()));
  const staged = new StagedMerges();
  for (let i = 0; i < stagedCount; i += 1) accept(staged.restore(yield* parseStaged()));
  return new NotesState(noteTable, registers, roster, invites, colors, staged);
}

function* parsePurged(noteTable: NoteTable, count: number, rules: LevelRules): BlockParser<void> {
  const reader = new ByteReader(yield);
  const ids = Array.from({ length: count }, () => readId(reader));
  reader.end();
  for (const id of ids) {
    const tombstone = rules.keepsTombstones ? readTombstone(new ByteReader(yield), rules) : blankTombstone;
    accept(noteTable.restorePurged(id, tombstone));
  }
}

function readInviteState(reader: ByteReader, rules: LevelRules): InviteState {
  const type = reader.text();
  const member = reader.text();
  switch (type) {
    case 'open':
      return { type };
    case 'claimed':
    case 'used':
    case 'expired':
      return { type, member };
    case 'revoked':
      if (!rules.reopensInvites || reader.atEnd) return { type, member };
      if (reader.number() !== 1) throw damagedSnapshotError('a revocation has an unknown mark');
      return { type, member, isAutomatic: true };
    default:
      throw damagedSnapshotError('an invite has an unknown state');
  }
}

function* parseBinned(rules: LevelRules, origin: SnapshotOrigin): BlockParser<DeletedNoteCapture> {
  const reader = new ByteReader(yield);
  const deletion = { index: reader.number(), by: reader.text(), atMs: reader.number(), bytes: reader.number() };
  const moved = rules.knowsMoves && !reader.atEnd;
  if (moved && reader.number() !== 1) throw damagedSnapshotError('a deletion has an unknown mark');
  reader.end();
  if (!isValidId(deletion.by)) throw damagedSnapshotError('the member that deleted a note has no valid ID');
  return { note: yield* parseNote(rules, origin), deletion: { ...deletion, ...movedFlag({ moved }) } };
}

function* parseNote(rules: LevelRules, origin: SnapshotOrigin): BlockParser<NoteCapture> {
  const head = new ByteReader(yield);
  const id = readId(head);
  const title = head.text();
  const flags = head.number(allNoteFlags(rules));
  const hasFlag = (flag: number): boolean => (flags & flag) !== 0;
  const lastChange = readChange(head);
  const beforeRetag = hasFlag(8) ? readChange(head) : null;
  const restoredIndex = hasFlag(64) ? head.number() : 0;
  if (hasFlag(64) && restoredIndex === 0)
    throw damagedSnapshotError('a note lacks the restore that its flags announce');
  const pinnedIndex = hasFlag(128) ? head.number() : 0;
  if (hasFlag(128) && pinnedIndex === 0) throw damagedSnapshotError('a note lacks the pin that its flags announce');
  const sparings = hasFlag(512) ? readSparings(head) : noSparings;
  const units = head.number(limits.noteLength);
  const version = head.number();
  const edits = head.number(Math.min(limits.historyLength, version));
  const titles = rules.hasStamps ? readTitles(head, title) : [];
  const editors = readEditors(head, version, rules, hasFlag(16));

  const text = yield* parseText(units);
  const history = new HistoryReader(edits, version, [...editors.values()], rules.hasStamps);
  while (!history.complete) history.read(yield);
  const revisions = Revisions.decode(yield, text.length, rules, hasFlag(256));
  const stamps = rules.hasStamps ? packedStamps(yield* parseStamps(), text, editors, origin) : null;
  const warnings = hasFlag(4) ? parseWarnings(yield, text, rules) : [];
  const closedThreads = hasFlag(32) ? decodeClosedThreads(yield) : noClosedThreads;
  return {
    id,
    title,
    pinned: hasFlag(1),
    isDated: hasFlag(2),
    text,
    ...lastChange,
    beforeRetag,
    restoredIndex,
    pinnedIndex,
    sparings,
    editors,
    history: history.finish(text.length),
    revisions,
    stamps,
    titles,
    warnings,
    closedThreads,
  };
}

function allNoteFlags({ recordsSparings, recordsPins, keepsTombstones, storesWarnings }: LevelRules): number {
  if (recordsSparings) return 1023;
  if (recordsPins) return 255;
  if (keepsTombstones) return 63;
  return storesWarnings ? 15 : 3;
}

function readChange(reader: ByteReader): LastChangeInfo {
  const change = { changedIndex: reader.number(), changedBy: reader.text(), changedAtMs: reader.number() };
  if (!isValidId(change.changedBy)) throw damagedSnapshotError('the author of a change has no valid ID');
  return change;
}

function readSparings(reader: ByteReader): Sparing[] {
  const length = reader.number(limits.sparings);
  const sparings = Array.from({ length }, () => ({ epoch: reader.number(), erasedBy: reader.text() }));
  if (length === 0 || !sparings.every(({ erasedBy }) => erasedBy === '' || isValidId(erasedBy)))
    throw damagedSnapshotError('the record of a spared note is invalid');
  return sparings;
}

function readTitles(reader: ByteReader, present: string): TitleRecord[] {
  const former = Array.from({ length: reader.number(limits.titles - 1) }, () => ({
    title: reader.text(),
    index: reader.number(),
  }));
  if (!former.every(({ title }) => isValidTitle(title))) throw damagedSnapshotError('a former title is invalid');
  return [...former, { title: present, index: reader.number() }];
}

function* parseStamps(): BlockParser<Uint8Array> {
  // Copy each block, because the queue reuses its memory.
  const first = new Uint8Array(yield);
  if (first.length < stampBlockBytes) return first;
  const stamps = new ByteWriter();
  for (let block: Uint8Array = first; ; block = yield) {
    if (block.length > stampBlockBytes || stamps.length > maxStampBytes)
      throw damagedSnapshotError('the stamps of a note are too large');
    stamps.bytes(block);
    if (block.length < stampBlockBytes) return stamps.view().slice();
  }
}

function readEditors(
  reader: ByteReader,
  noteVersion: number,
  rules: LevelRules,
  hasOtherEdits: boolean,
): Map<EditorId, EditorProgress> {
  const editors = new Map<EditorId, EditorProgress>();
  while (!reader.atEnd) {
    const editor = reader.text();
    if (!isValidId(editor) || editors.has(editor)) throw damagedSnapshotError('an editor has no unique ID');
    if (editors.size >= limits.editors) throw damagedSnapshotError('a note has too many editors');
    const sequence = reader.number();
    // The author of a draft may never have sent a command.
    if (sequence === 0 && !rules.hasStamps) throw damagedSnapshotError('an editor has made no edit');
    const accepted = reader.number(sequence);
    const version = reader.number(noteVersion);
    const progress = { number: editors.size, sequence, accepted, version, atMs: reader.number() };
    const other = hasOtherEdits ? reader.number() : 0;
    editors.set(
      editor,
      other === 0 ? progress : { ...progress, otherEdit: { sequence: other, atMs: reader.number() } },
    );
  }
  if (hasOtherEdits && [...editors.values()].every(({ otherEdit }) => otherEdit === undefined))
    throw damagedSnapshotError('a note lacks the edits that its flags announce');
  return editors;
}

function* parseText(units: number): BlockParser<Text> {
  const pieces: string[] = [];
  let length = 0;
  while (length < units) {
    const piece = decodeString(yield);
    // Enforce the canonical encoding: every block must be full, unless it is the last or would split a surrogate pair.
    const full = Math.min(textBlockLength, units - length);
    if (piece.length !== full && piece.length !== textBlockLength - 1)
      throw damagedSnapshotError('a text has the wrong length');
    if (piece.includes('\r')) throw damagedSnapshotError('a text contains a carriage return');
    pieces.push(piece);
    length += piece.length;
  }
  if (length !== units) throw damagedSnapshotError('a text has the wrong length');
  return Text.of(pieces.join('').split('\n'));
}

const hexDigits = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

function readId(reader: ByteReader): NoteId {
  const digits = [];
  for (const byte of reader.bytes(idLength)) digits.push(hexDigits[byte]);
  return digits.join('');
}

function accept(refusal: NoEffectReason | null): void {
  if (refusal !== null) throw damagedSnapshotError(`its content is invalid (${refusal})`);
}
