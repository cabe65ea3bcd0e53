/**
 * The journal of the edit outbox: an append-only file of frames with checksums.
 *
 *     file   = header frame*
 *     header = "RAFTOUT\n" · format version u32 · 0 u32 · salt u32 · CRC-32C of the 20 bytes before u32
 *     frame  = length of payload u32 · CRC-32C of length and payload u32 · payload
 *     payload= (length of record u32 · record)+
 *
 * All numbers are little-endian. Each frame is one durable write, and the next frame is only written after the previous
 * sync. So a crash can only damage the last frame, and the records of a frame are valid together or not at all.
 * Checksums start from the random salt of the file: bytes from another file or inside a record are never taken for a
 * frame.
 */
import { randomBytes } from 'node:crypto';
import { crc32c, crc32cBefore } from './crc32c.ts';
import { writeFileDurably } from './durable-file.ts';
import { DiskFullError, isDiskFull, NewerFormatError, OutboxDamagedError } from '../errors.ts';
import type { FileLayer, OpenFile } from './file-layer.ts';

const magic = 'RAFTOUT\n';
const formatVersion = 1;
export const journalHeaderBytes = 24;
const frameHeaderBytes = 8;
const maxRecordBytes = 32 * 1024 * 1024;
/** Leaves ample room for a full batch plus one more record. */
const maxPayloadBytes = 2 * maxRecordBytes;

/** Atomically creates or replaces a journal with these frames. */
export async function createJournal(
  path: string,
  frames: readonly (readonly Uint8Array[])[],
  files: FileLayer,
): Promise<JournalWriter> {
  const salt = randomBytes(4).readUInt32LE();
  const content = Buffer.concat([encodeHeader(salt), ...frames.map((records) => encodeFrame(records, salt))]);
  await writeFileDurably(path, content, files);
  return new JournalWriter(path, await files.open(path, 'cached-write'), salt, content.length);
}

/** Appends frames to a journal. */
export class JournalWriter {
  readonly #path: string;
  readonly #file: OpenFile;
  readonly #salt: number;
  #end: number;
  #closed: Promise<void> | null = null;

  constructor(path: string, file: OpenFile, salt: number, end: number) {
    this.#path = path;
    this.#file = file;
    this.#salt = salt;
    this.#end = end;
  }

  /** The length of the file in bytes. */
  get end(): number {
    return this.#end;
  }

  get salt(): number {
    return this.#salt;
  }

  /**
   * Durably appends one frame. Once `onCached` is called, the frame will survive a process crash, but not yet a power
   * cut.
   *
   * @throws DiskFullError, which leaves the file unchanged and usable. After any other error, stop writing to the file.
   */
  async append(records: readonly Uint8Array[], onCached?: () => void): Promise<void> {
    const frame = encodeFrame(records, this.#salt);
    try {
      await this.#file.write(frame, this.#end);
      onCached?.();
      await this.#file.sync();
    } catch (error) {
      if (!isDiskFull(error)) throw error;
      // A nearly full disk may have accepted a part of the frame.
      await this.#file.truncate(this.#end);
      await this.#file.sync();
      throw new DiskFullError(this.#path, error);
    }
    this.#end += frame.length;
  }

  /** Idempotent, because closing a descriptor twice could close an unrelated file. */
  close(): Promise<void> {
    this.#closed ??= this.#file.close();
    return this.#closed;
  }
}

export interface ScannedJournal {
  readonly salt: number;
  /** The length of the valid part in bytes. */
  readonly end: number;
  /** Describes any invalid bytes after `end`. They may only be truncated if they could be a torn write. */
  readonly tail: { readonly reason: string; readonly couldBeUnfinishedWrite: boolean } | null;
}

/**
 * Reads a journal and passes on each record with the offset of its frame. Changes nothing.
 *
 * @throws OutboxDamagedError, NewerFormatError
 */
export async function scanJournal(
  path: string,
  files: FileLayer,
  onRecord: (record: Uint8Array, offset: number) => void,
): Promise<ScannedJournal> {
  await using file = await files.open(path, 'read');
  const size = await file.size();
  const salt = readHeader(path, await readExactly(file, 0, Math.min(journalHeaderBytes, size)));
  let end = journalHeaderBytes;
  let wantedBytes = 0;
  while (end < size) {
    // Records are views of their chunk, and the caller may keep them. So each chunk needs its own memory.
    const chunk = await readExactly(file, end, Math.min(Math.max(chunkBytes, wantedBytes), size - end));
    const chunkStart = end;
    wantedBytes = 0;
    while (end - chunkStart < chunk.length && wantedBytes === 0) {
      const frame = readFrame(chunk, end - chunkStart, size - chunkStart, salt);
      switch (frame.type) {
        case 'beyond-chunk':
          wantedBytes = frame.frameBytes;
          break;
        case 'bad': {
          const rest = await readExactly(file, end, size - end);
          const couldBeUnfinishedWrite = isUnfinishedWrite(rest, end, salt);
          return { salt, end, tail: { reason: frame.reason, couldBeUnfinishedWrite } };
        }
        case 'frame': {
          const records = splitRecords(frame.payload);
          if (records === null) throw new OutboxDamagedError(path, end, 'a record does not fit its frame');
          for (const record of records) onRecord(record, end);
          end += frameHeaderBytes + frame.payload.length;
          break;
        }
        default: {
          const impossible: never = frame;
          throw new Error(`Unknown frame ${String(impossible)}`);
        }
      }
    }
  }
  return { salt, end, tail: null };
}

/**
 * Returns the records of every intact frame of a damaged journal, oldest first. Changes nothing.
 *
 * @throws NewerFormatError
 */
export async function salvageJournal(path: string, files: FileLayer): Promise<Uint8Array[]> {
  const file = await files.open(path, 'read');
  const bytes = await file
    .size()
    .then((size) => readExactly(file, 0, size))
    .finally(() => file.close());
  const salt = saltOfDamaged(path, bytes);
  const records: Uint8Array[] = [];
  for (let at = journalHeaderBytes; salt !== null && at < bytes.length;) {
    const frame = uncheckedFrame(bytes, at);
    const isIntact = frame !== null && readFrame(bytes, at, bytes.length, salt).type === 'frame';
    if (isIntact) for (const record of frame.records) records.push(record);
    at = isIntact ? frame.end : at + 1;
  }
  return records;
}

/** Without a valid header, the salt is computed from a frame, and confirmed by the next frame or the end of the file. */
function saltOfDamaged(path: string, bytes: Buffer): number | null {
  try {
    return readHeader(path, bytes.subarray(0, journalHeaderBytes));
  } catch (error) {
    if (!(error instanceof OutboxDamagedError)) throw error;
  }
  for (let at = journalHeaderBytes; at < bytes.length; at += 1) {
    const end = uncheckedFrame(bytes, at)?.end;
    if (end === undefined) continue;
    const afterLength = crc32cBefore(bytes.subarray(at + frameHeaderBytes, end), bytes.readUInt32LE(at + 4));
    const salt = crc32cBefore(bytes.subarray(at, at + 4), afterLength);
    if (end === bytes.length || readFrame(bytes, end, bytes.length, salt).type === 'frame') return salt;
  }
  return null;
}

/** Returns null unless the lengths at `at` add up to a frame. This rules out nearly every position without a checksum. */
function uncheckedFrame(bytes: Buffer, at: number): { records: Uint8Array[]; end: number } | null {
  const start = at + frameHeaderBytes;
  const end = start < bytes.length ? start + bytes.readUInt32LE(at) : Infinity;
  const records = start < end && end <= bytes.length ? splitRecords(bytes.subarray(start, end)) : null;
  return records && { records, end };
}

const chunkBytes = 1024 * 1024;

type FrameRead =
  | { readonly type: 'frame'; readonly payload: Uint8Array }
  | { readonly type: 'beyond-chunk'; readonly frameBytes: number }
  | { readonly type: 'bad'; readonly reason: string };

/** @param available the length of the file, measured like `at` from the start of the chunk */
function readFrame(chunk: Buffer, at: number, available: number, salt: number): FrameRead {
  if (available - at < frameHeaderBytes) return { type: 'bad', reason: 'the file ends within a frame' };
  if (chunk.length - at < frameHeaderBytes) return { type: 'beyond-chunk', frameBytes: frameHeaderBytes };
  const length = chunk.readUInt32LE(at);
  const frameBytes = frameHeaderBytes + length;
  if (length === 0 || length > maxPayloadBytes)
    return { type: 'bad', reason: `a frame of ${length} bytes is impossible` };
  if (available - at < frameBytes) return { type: 'bad', reason: 'the file ends within a frame' };
  if (chunk.length - at < frameBytes) return { type: 'beyond-chunk', frameBytes };
  const payload = chunk.subarray(at + frameHeaderBytes, at + frameBytes);
  if (frameChecksum(chunk.subarray(at, at + 4), payload, salt) !== chunk.readUInt32LE(at + 4)) {
    return { type: 'bad', reason: 'the checksum is wrong' };
  }
  return { type: 'frame', payload };
}

/**
 * Whether `rest`, which starts with a bad frame at `offset`, could be a torn write. It cannot be if the frame is
 * complete and has no unwritten sectors, or if a valid frame follows, since that would only have been written once the
 * bad one was durable.
 */
function isUnfinishedWrite(rest: Buffer, offset: number, salt: number): boolean {
  if (rest.length > frameHeaderBytes + maxPayloadBytes) return false;
  if (isComplete(rest, salt) && !hasUnwrittenSector(rest, offset)) return false;
  // Any four bytes could be a frame length, so each candidate has to be checksummed. This budget bounds the time taken
  // on pathological input.
  let checksumBytesLeft = 256 * 1024 * 1024;
  for (let at = 1; at + frameHeaderBytes < rest.length; at += 1) {
    const length = rest.readUInt32LE(at);
    if (length === 0 || length > rest.length - at - frameHeaderBytes) continue;
    if (readFrame(rest, at, rest.length, salt).type === 'frame') return false;
    checksumBytesLeft -= length;
    if (checksumBytesLeft < 0) return false; // when in doubt, report corruption rather than truncate
  }
  return true;
}

const sectorBytes = 512;

/**
 * Whether the frame is complete. If only its length field is corrupt, we can tell because the checksum matches the
 * remaining bytes.
 */
function isComplete(rest: Buffer, salt: number): boolean {
  if (rest.length <= frameHeaderBytes) return false;
  if (rest.readUInt32LE(0) <= rest.length - frameHeaderBytes) return true;
  const length = Buffer.alloc(4);
  length.writeUInt32LE(rest.length - frameHeaderBytes, 0);
  return frameChecksum(length, rest.subarray(frameHeaderBytes), salt) === rest.readUInt32LE(4);
}

/** An unwritten sector contains only zeros. */
function hasUnwrittenSector(rest: Buffer, offset: number): boolean {
  for (let at = 0; at < rest.length;) {
    const end = Math.min(rest.length, at + sectorBytes - ((offset + at) % sectorBytes));
    if (rest.subarray(at, end).every((byte) => byte === 0)) return true;
    at = end;
  }
  return false;
}

function encodeHeader(salt: number): Buffer {
  const header = Buffer.alloc(journalHeaderBytes);
  header.write(magic, 0, 8, 'latin1');
  header.writeUInt32LE(formatVersion, 8);
  header.writeUInt32LE(salt, 16);
  header.writeUInt32LE(crc32c(header.subarray(0, 20)), 20);
  return header;
}

/** Validates the header and returns its salt. */
function readHeader(path: string, header: Buffer): number {
  const damaged = (reason: string): Error => new OutboxDamagedError(path, 0, reason);
  if (header.length < journalHeaderBytes) throw damaged('the header is incomplete');
  if (header.readUInt32LE(20) !== crc32c(header.subarray(0, 20))) throw damaged('the checksum of the header is wrong');
  if (header.toString('latin1', 0, 8) !== magic || header.readUInt32LE(12) !== 0)
    throw damaged('the file has another type');
  const version = header.readUInt32LE(8);
  if (version > formatVersion) throw new NewerFormatError(path, version, formatVersion);
  return header.readUInt32LE(16);
}

function encodeFrame(records: readonly Uint8Array[], salt: number): Buffer {
  const payloadBytes = records.reduce((sum, record) => sum + 4 + record.length, 0);
  if (payloadBytes === 0 || payloadBytes > maxPayloadBytes) throw new RangeError(`A frame of ${payloadBytes} bytes`);
  const frame = Buffer.allocUnsafe(frameHeaderBytes + payloadBytes);
  frame.writeUInt32LE(payloadBytes, 0);
  let at = frameHeaderBytes;
  for (const record of records) {
    at = frame.writeUInt32LE(record.length, at);
    frame.set(record, at);
    at += record.length;
  }
  frame.writeUInt32LE(frameChecksum(frame.subarray(0, 4), frame.subarray(frameHeaderBytes), salt), 4);
  return frame;
}

/** The checksum also covers the length. Otherwise, zeros left by a crash would look like valid empty frames. */
function frameChecksum(length: Uint8Array, payload: Uint8Array, salt: number): number {
  return crc32c(payload, crc32c(length, salt));
}

/** Returns null unless the payload consists of whole records, none of them empty. */
function splitRecords(payload: Uint8Array): Uint8Array[] | null {
  const view = new DataView(payload.buffer, payload.byteOffset, payload.byteLength);
  const records: Uint8Array[] = [];
  for (let at = 0; at < payload.length;) {
    if (payload.length - at < 4) return null;
    const length = view.getUint32(at, true);
    if (length === 0 || length > payload.length - at - 4) return null;
    records.push(payload.subarray(at + 4, at + 4 + length));
    at += 4 + length;
  }
  return records;
}

async function readExactly(file: OpenFile, position: number, length: number): Promise<Buffer> {
  const bytes = Buffer.allocUnsafeSlow(length);
  const count = await file.read(bytes, position);
  if (count < length) throw new Error(`The file ended at byte ${position + count} while it was read`);
  return bytes;
}
