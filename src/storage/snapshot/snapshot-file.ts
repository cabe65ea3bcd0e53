import { crc32c } from '../files/crc32c.ts';
import { NewerFormatError, SnapshotDamagedError } from '../errors.ts';
import type { FileLayer, OpenFile } from '../files/file-layer.ts';
import { compressChunk, decompressChunk, threadPoolCompression, type Compression } from './compression.ts';
import {
  chunkHeaderBytes,
  chunkPlainBytes,
  decodeChunkHeader,
  decodeSnapshotHeader,
  decodeTrailer,
  encodeChunkHeader,
  encodeSnapshotHeader,
  encodeTrailer,
  snapshotFormatVersion,
  snapshotHeaderBytes,
  trailerBytes,
} from './snapshot-format.ts';
import type { LogPosition, SnapshotId, StoredSnapshot } from '../types.ts';

/** Writes a snapshot into an empty file from start to end, without a sync. `quality` is Brotli's. */
export async function writeSnapshotFile(
  file: Pick<OpenFile, 'write'>,
  { index, term }: LogPosition,
  metadata: Uint8Array,
  data: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  compression = threadPoolCompression,
  quality?: number,
): Promise<void> {
  const header = encodeSnapshotHeader({ index, term, metadataBytes: metadata.length });
  let check = crc32c(metadata, crc32c(header));
  await file.write(Buffer.concat([header, metadata]), 0);
  let at = header.length + metadata.length;
  let chunks = 0;
  let plainBytes = 0;
  let plainCheck = 0;
  const compress = (plain: Uint8Array): Promise<Buffer> => compressChunk(compression, plain, quality);
  for await (const [plain, stored] of workAhead(inChunks(data), compress)) {
    check = crc32c(stored, check);
    plainCheck = crc32c(plain, plainCheck);
    const chunk = encodeChunkHeader({ storedBytes: stored.length, plainBytes: plain.length, check });
    await file.write(Buffer.concat([chunk, stored]), at);
    at += chunk.length + stored.length;
    chunks += 1;
    plainBytes += plain.length;
  }
  const fileBytes = at + trailerBytes;
  await file.write(encodeTrailer({ chunks, fileBytes, plainBytes, check, plainCheck }), at);
}

/**
 * Yields each item with the result of `work`, having already started `work` on the next item so that it runs on another
 * core.
 */
async function* workAhead<T>(items: AsyncIterable<T>, work: (item: T) => Promise<Buffer>): AsyncGenerator<[T, Buffer]> {
  let before: { readonly item: T; readonly done: Promise<Buffer> } | null = null;
  for await (const item of items) {
    const done = work(item);
    done.catch(() => undefined); // the error is reported by the next await
    if (before !== null) yield [before.item, await before.done];
    before = { item, done };
  }
  if (before !== null) yield [before.item, await before.done];
}

/** Splits the data into chunks of equal size; the last one may be smaller. */
async function* inChunks(data: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let chunk = Buffer.allocUnsafe(chunkPlainBytes);
  let filled = 0;
  for await (const piece of data) {
    for (let from = 0; from < piece.length;) {
      const part = piece.subarray(from, from + chunkPlainBytes - filled);
      chunk.set(part, filled);
      filled += part.length;
      from += part.length;
      if (filled < chunkPlainBytes) continue;
      yield chunk;
      chunk = Buffer.allocUnsafe(chunkPlainBytes);
      filled = 0;
    }
  }
  if (filled > 0) yield chunk.subarray(0, filled);
}

/** `validBytes` is always at a chunk boundary. */
export type ScanResult =
  | { readonly type: 'whole'; readonly snapshot: StoredSnapshot }
  | { readonly type: 'damaged'; readonly validBytes: number; readonly reason: string };

export interface ScanOptions {
  /** Also checks that the data can be decompressed, which is only necessary for a file that was just written. */
  readonly decompress: boolean;
  readonly compression?: Compression;
}

/**
 * Reads a file and checks every byte.
 *
 * @throws NewerFormatError
 */
export async function scanSnapshotFile(
  path: string,
  files: Pick<FileLayer, 'open'>,
  { decompress: doesDecompress, compression = threadPoolCompression }: ScanOptions,
): Promise<ScanResult> {
  await using file = await files.open(path, 'read');
  return await scan(path, file, doesDecompress, compression);
}

async function scan(
  path: string,
  file: OpenFile,
  doesDecompress: boolean,
  compression: Compression,
): Promise<ScanResult> {
  const size = await file.size();
  let at = 0;
  const damaged = (reason: string): ScanResult => ({ type: 'damaged', validBytes: at, reason });
  const header = decodeSnapshotHeader(await readAt(file, 0, snapshotHeaderBytes));
  if (typeof header === 'string') return damaged(header);
  if ('newer' in header) throw new NewerFormatError(path, header.newer, snapshotFormatVersion);
  const front = await readAt(file, 0, snapshotHeaderBytes + header.metadataBytes);
  if (front.length < snapshotHeaderBytes + header.metadataBytes) return damaged('the metadata is incomplete');
  const metadata = new Uint8Array(front.subarray(snapshotHeaderBytes));
  let check = crc32c(front);
  let chunks = 0;
  let plainBytes = 0;
  let plainCheck = 0;
  let decompressing: Promise<Uint8Array> | null = null;
  const checkPlain = async (): Promise<string | null> => {
    try {
      if (decompressing !== null) plainCheck = crc32c(await decompressing, plainCheck);
      decompressing = null;
      return null;
    } catch (error) {
      return `a chunk cannot be decompressed (${error instanceof Error ? error.message : String(error)})`;
    }
  };
  // The check of the first chunk or of the trailer also covers the metadata.
  let next = front.length;
  for (;;) {
    const head = await readAt(file, next, Math.max(chunkHeaderBytes, trailerBytes));
    const trailer = decodeTrailer(head);
    if (trailer !== null) {
      const failure = await checkPlain();
      if (failure !== null) return damaged(failure);
      const isRight =
        trailer.chunks === chunks &&
        trailer.check === check &&
        trailer.plainBytes === plainBytes &&
        trailer.fileBytes === next + trailerBytes &&
        size === trailer.fileBytes &&
        (!doesDecompress || trailer.plainCheck === plainCheck);
      if (!isRight) return damaged('the trailer does not match the content');
      const { index, term } = header;
      return { type: 'whole', snapshot: { id: { index, term, bytes: size, check }, metadata, plainBytes } };
    }
    const chunk = decodeChunkHeader(head);
    if (chunk === null)
      return damaged(next + head.length >= size ? 'the file is incomplete' : 'the header of a chunk is invalid');
    const stored = await readAt(file, next + chunkHeaderBytes, chunk.storedBytes);
    check = crc32c(stored, check);
    if (stored.length < chunk.storedBytes || check !== chunk.check) return damaged('the checksum of a chunk is wrong');
    if (doesDecompress) {
      // Two chunks are decompressed at the same time.
      const plain = decompressChunk(compression, stored, chunk.plainBytes);
      plain.catch(() => undefined); // the error is reported by `checkPlain`
      const failure = await checkPlain();
      if (failure !== null) return damaged(failure);
      decompressing = plain;
    }
    chunks += 1;
    plainBytes += chunk.plainBytes;
    next += chunkHeaderBytes + chunk.storedBytes;
    at = next;
  }
}

/** Lets `readSnapshotData` read a file that is still being received. */
export interface IncomingBytes {
  /** Resolves when the file has this length. Rejects if the transfer ends early. */
  waitFor(bytes: number): Promise<void>;
  /** Called when the whole file was read and verified. */
  verified(snapshot: StoredSnapshot): void;
}
const completeFile: IncomingBytes = { waitFor: () => Promise.resolve(), verified: () => undefined };

/**
 * Yields the uncompressed data of a snapshot in verified chunks. Each chunk is valid until the next one is requested.
 * Throws NewerFormatError, and SnapshotDamagedError for a damaged file or one with another ID.
 */
export async function* readSnapshotData(
  path: string,
  id: SnapshotId,
  files: Pick<FileLayer, 'open'>,
  compression = threadPoolCompression,
  arrival = completeFile,
): AsyncGenerator<Uint8Array> {
  await using file = await files.open(path, 'read');
  const plainOf = ({ stored, plainBytes }: StoredChunk): Promise<Buffer> =>
    decompressChunk(compression, stored, plainBytes);
  for await (const [, plain] of workAhead(storedChunks(path, file, id, arrival), plainOf)) {
    yield plain;
    release(plain);
  }
}

interface StoredChunk {
  /** Only valid until two more chunks have been requested. */
  readonly stored: Buffer;
  readonly plainBytes: number;
}

async function* storedChunks(
  path: string,
  file: OpenFile,
  id: SnapshotId,
  arrival: IncomingBytes,
): AsyncGenerator<StoredChunk> {
  let at = 0;
  const damaged = (reason: string): Error => new SnapshotDamagedError(path, at, reason);
  const read = async (into: Buffer): Promise<Buffer> => {
    if (at + into.length > id.bytes) throw damaged('the file is incomplete');
    await arrival.waitFor(at + into.length);
    if ((await file.read(into, at)) < into.length) throw damaged('the file is incomplete');
    return into;
  };
  const buffer = twoBuffers();
  const header = decodeSnapshotHeader(await read(Buffer.alloc(snapshotHeaderBytes)));
  if (typeof header === 'string') throw damaged(header);
  if ('newer' in header) throw new NewerFormatError(path, header.newer, snapshotFormatVersion);
  const front = await read(Buffer.alloc(snapshotHeaderBytes + header.metadataBytes));
  const metadata = new Uint8Array(front.subarray(snapshotHeaderBytes));
  let check = crc32c(front);
  at = front.length;
  let chunks = 0;
  let plainTotal = 0;
  // Each chunk is read together with the next header. The trailer is longer than the header of a chunk.
  let next = await read(Buffer.alloc(trailerBytes));
  while (at + trailerBytes < id.bytes) {
    const chunk = decodeChunkHeader(next);
    if (chunk === null) throw damaged('the header of a chunk is invalid');
    const { storedBytes, plainBytes } = chunk;
    const bytes = await read(buffer(chunkHeaderBytes + storedBytes + trailerBytes));
    const stored = bytes.subarray(chunkHeaderBytes, chunkHeaderBytes + storedBytes);
    check = crc32c(stored, check);
    if (check !== chunk.check) throw damaged('the checksum of a chunk is wrong');
    yield { stored, plainBytes };
    chunks += 1;
    plainTotal += plainBytes;
    at += chunkHeaderBytes + storedBytes;
    next = bytes.subarray(chunkHeaderBytes + storedBytes);
  }
  const trailer = decodeTrailer(next);
  const isRight =
    trailer?.chunks === chunks &&
    trailer.check === check &&
    trailer.plainBytes === plainTotal &&
    trailer.fileBytes === id.bytes;
  if (!isRight) throw damaged('the trailer does not match the content');
  if (check !== id.check || header.index !== id.index || header.term !== id.term)
    throw damaged('the file contains another snapshot');
  const { index, term } = header;
  arrival.verified({ id: { index, term, bytes: id.bytes, check }, metadata, plainBytes: plainTotal });
}

/** Returns an allocator that alternates between two buffers, because the previous chunk is still in use. */
function twoBuffers(): (length: number) => Buffer {
  let now = Buffer.alloc(0);
  let before = Buffer.alloc(0);
  return (length) => {
    [now, before] = [before.length < length ? Buffer.allocUnsafe(length) : before, now];
    return now.subarray(0, length);
  };
}

/** Returns fewer bytes at the end of the file. */
async function readAt(file: OpenFile, position: number, length: number): Promise<Buffer> {
  const bytes = Buffer.allocUnsafe(length);
  return bytes.subarray(0, await file.read(bytes, position));
}

/**
 * Frees `bytes` immediately, if nothing else shares the buffer. This cuts the CPU time for reading a 96 MB snapshot
 * from about 0.65 s to 0.43 s, by avoiding a full garbage collection every few dozen megabytes.
 */
export function release({ buffer, byteLength }: Uint8Array): void {
  // `decompressChunk` leaves one byte unused.
  if (buffer instanceof ArrayBuffer && buffer.byteLength <= byteLength + 1) buffer.transfer(0);
}
