/**
 * Reads the state in 0.1 snapshots and backups. It uses the current magic string and version 1, so only the enclosing
 * file or folder tells the formats apart. Numbers, texts and blocks are encoded as in `state-format.ts`.
 *
 *     sizes    = notes, deleted, registers, members, cluster name
 *     then for each note
 *       head     = id, title, changedIndex, changedBy, text units, version, edits, (editor, sequence, version)*
 *       text*    = UTF-8 to the end of the block
 *       edits*   = (length of the rest, author, sequence, part*)*, with the parts of `edit-record.ts`
 *     deleted* = id*
 *     for each register: name, value to the end of the block
 *     for each member:   id, name, address*
 */
import { ChangeSet, Text } from '@codemirror/state';
import { ByteQueue } from '../../../notes/encoding/byte-queue.ts';
import { ByteReader, decodeString } from '../../../notes/encoding/byte-reader.ts';
import { damagedSnapshotError } from '../../../notes/encoding/snapshot-error.ts';
import { isValidId } from '../../../notes/state/valid-values.ts';
import type { NotesState } from '../../../notes/state/state-machine.ts';
import type { WireChange } from '../../../notes/text/change-json.ts';
import { LegacyNote, legacyLimits, type LegacyEdit } from './legacy-note.ts';
import { LegacyState } from './legacy-state.ts';

/** Throws SnapshotError or BackupError. */
export async function convertBackup(data: AsyncIterable<Uint8Array>, index: number): Promise<NotesState> {
  return (await readLegacyState(data)).convert(index, Date.now());
}

/** Throws SnapshotError, or any error from `chunks`. */
export async function readLegacyState(chunks: AsyncIterable<Uint8Array>): Promise<LegacyState> {
  const source = chunks[Symbol.asyncIterator]();
  try {
    const blocks = new Blocks(source);
    if (decodeString(await blocks.take(magic.length)) !== magic)
      throw damagedSnapshotError('it does not begin like one');
    const state = await readState(blocks);
    await blocks.end();
    return state;
  } finally {
    await source.return?.();
  }
}

const magic = 'RPNOTES\x01';
const maxBlockBytes = 9_000_000;

async function readState(blocks: Blocks): Promise<LegacyState> {
  const state = new LegacyState();
  const sizes = new ByteReader(await blocks.next());
  const notes = sizes.number(legacyLimits.notes);
  const deleted = sizes.number(legacyLimits.deletedNotes);
  const registers = sizes.number(legacyLimits.registers);
  const members = sizes.number(legacyLimits.rosterEntries);
  state.roster.nameCluster(sizes.text());
  sizes.end();

  for (let count = 0; count < notes; count += 1) {
    const head = new ByteReader(await blocks.next());
    state.notes.set(readId(head), await readNote(head, blocks));
  }
  while (state.deleted.size < deleted) {
    for (const ids = new ByteReader(await blocks.next()); !ids.atEnd;) state.deleted.add(readId(ids));
  }
  for (let count = 0; count < registers; count += 1) {
    const block = await blocks.next();
    const reader = new ByteReader(block);
    state.registers.set(reader.text(), block.subarray(reader.position));
  }
  for (let count = 0; count < members; count += 1) {
    const reader = new ByteReader(await blocks.next());
    const member = reader.text();
    const name = reader.text();
    const addresses: string[] = [];
    while (!reader.atEnd) addresses.push(reader.text());
    state.roster.restore({ member, name, addresses, featureLevel: 1 });
  }
  return state;
}

async function readNote(head: ByteReader, blocks: Blocks): Promise<LegacyNote> {
  const note = new LegacyNote(head.text(), { index: head.number(), member: head.text() });
  if (!isValidId(note.lastChange.member)) throw damagedSnapshotError('the author of a change has no valid ID');
  const units = head.number(legacyLimits.noteLength);
  note.version = head.number();
  const edits = head.number(legacyLimits.historyLength);
  while (!head.atEnd) note.editors.set(head.text(), { sequence: head.number(), version: head.number() });

  let text = '';
  while (text.length < units) text += decodeString(await blocks.next());
  if (text.length !== units || text.includes('\r')) throw damagedSnapshotError('a text is invalid');
  note.text = Text.of(text.split('\n'));

  const editors = [...note.editors.keys()];
  while (note.history.length < edits) {
    for (const records = new ByteReader(await blocks.next()); !records.atEnd;) {
      const record = records.bytes(records.number());
      note.history.push(() => readEdit(new ByteReader(record), editors));
    }
  }
  return note;
}

function readEdit(record: ByteReader, editors: readonly string[]): LegacyEdit {
  const editor = editors[record.number()] ?? '';
  const sequence = record.number();
  const parts: WireChange = [];
  while (!record.atEnd) {
    const head = record.number();
    const length = Math.floor(head / 4);
    const kind = head % 4;
    if (kind === 0) parts.push(length);
    else parts.push(kind === 1 ? [length] : [length, ...record.text().split('\n')]);
  }
  return { editor, sequence, changes: ChangeSet.fromJSON(parts) };
}

function readId(reader: ByteReader): string {
  return reader.bytes(16).toHex();
}

/** Splits a stream of arbitrary chunks into blocks, which the caller may retain. */
class Blocks {
  readonly #source: AsyncIterator<Uint8Array>;
  readonly #queue = new ByteQueue();

  constructor(source: AsyncIterator<Uint8Array>) {
    this.#source = source;
  }

  async next(): Promise<Uint8Array> {
    const length = Buffer.from(await this.take(4)).readUInt32LE();
    if (length > maxBlockBytes) throw damagedSnapshotError('a block is too long');
    return await this.take(length);
  }

  async take(length: number): Promise<Uint8Array> {
    while (this.#queue.length < length) {
      const chunk = await this.#source.next();
      if (chunk.done === true) throw damagedSnapshotError('it ends too early');
      this.#queue.push(chunk.value);
    }
    return new Uint8Array(this.#queue.take(length));
  }

  /** Reads to the end, which is when the source verifies its final checksum. */
  async end(): Promise<void> {
    if (this.#queue.length > 0 || (await this.#source.next()).done !== true)
      throw damagedSnapshotError('extra bytes follow its end');
  }
}
