/**
 * The records of a backup are its recovered texts, as JSON, followed by its drafts. A portable backup stores them as its
 * first attachments. An automatic one puts them before the notes, so that unchanged ones are not written again.
 *
 *     draft = the note's ID · line feed · the encoded draft
 *     data  = (length u32 · record)* · the notes' state
 */
import { decodeDraft, encodeDraft } from '../../notes/stamps/encoding.ts';
import type { StampedNote } from '../../notes/stamps/stamped-note.ts';
import { chunkLength } from '../../notes/state/state-capture.ts';
import type { EditorId, NoteId } from '../../notes/types.ts';
import { recoveredTextSchema, type RecoveredTextRecord } from '../../storage/recovered-text-store.ts';
import type { BackupAttachment } from './backup-attachments.ts';
import { BackupError } from '../../storage/errors.ts';
import { decodeBackupJson, type BackupMetadata, type UnsentCommand } from './backup-metadata.ts';

/** Work that may exist nowhere else, with its true stamps and merge bases. The notes in a backup have neither. */
export interface LocalWork {
  readonly editor: EditorId;
  readonly drafts: Iterable<readonly [NoteId, StampedNote]>;
  readonly commands: readonly UnsentCommand[];
}

export interface BackupRecords {
  readonly recoveredTexts: readonly RecoveredTextRecord[];
  /** Null for a backup from release 0.10 or earlier, or of notes that were not in use. */
  readonly localWork: LocalWork | null;
}

const lengthBytes = 4;

export function recordCountOf({ recoveredTexts = 0, localWork }: BackupMetadata): number {
  return recoveredTexts + (localWork?.drafts ?? 0);
}

export function* encodeRecords({ recoveredTexts, localWork }: BackupRecords): Generator<BackupAttachment> {
  for (const text of recoveredTexts) yield { type: 'json', content: Buffer.from(JSON.stringify(text)) };
  for (const [note, draft] of localWork?.drafts ?? [])
    yield { type: 'draft', content: Buffer.concat([Buffer.from(`${note}\n`), encodeDraft(draft)]) };
}

/** Drafts are decoded when they are iterated. An unreadable one is left out, since its note is in the backup too. */
export function decodeRecords(records: readonly Uint8Array[], metadata: BackupMetadata): BackupRecords {
  const { recoveredTexts: textCount = 0, localWork } = metadata;
  const recoveredTexts = records
    .slice(0, textCount)
    .map((record) => decodeBackupJson(record, recoveredTextSchema, 'A recovered text cannot be read.'));
  function* drafts(): Generator<readonly [NoteId, StampedNote]> {
    for (const record of records.slice(textCount)) {
      const end = record.indexOf(0x0a);
      const draft = decodeDraft(record.subarray(end + 1));
      if (draft !== null) yield [Buffer.from(record.subarray(0, end)).toString(), draft];
    }
  }
  return { recoveredTexts, localWork: localWork ? { ...localWork, drafts: { [Symbol.iterator]: drafts } } : null };
}

/** Yields the data of an automatic backup in chunks. */
export function* joinData(records: Iterable<BackupAttachment>, state: Iterable<Uint8Array>): Generator<Uint8Array> {
  for (const { content } of records) {
    const framed = Buffer.concat([Buffer.alloc(lengthBytes), content]);
    framed.writeUInt32LE(content.length);
    yield* chunksOf(framed);
  }
  yield* state;
}

/** Throws BackupError. */
export function splitData(data: Buffer, count: number): { readonly records: Buffer[]; readonly state: Buffer } {
  const records: Buffer[] = [];
  let rest = data;
  while (records.length < count) {
    const end = rest.length < lengthBytes ? Infinity : lengthBytes + rest.readUInt32LE();
    if (end > rest.length) throw new BackupError('damaged', 'The unsent work in the backup is incomplete.');
    records.push(rest.subarray(lengthBytes, end));
    rest = rest.subarray(end);
  }
  return { records, state: rest };
}

export function* chunksOf(bytes: Uint8Array): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += chunkLength) yield bytes.subarray(at, at + chunkLength);
}
