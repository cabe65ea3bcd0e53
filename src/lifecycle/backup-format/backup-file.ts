/**
 * A backup is one file with the notes of a cluster, at a path chosen by the user.
 *
 *     file   = header · attachments (backup-attachments.ts) · snapshot file
 *     header = "RAFTBKUP" · format version u32 · CRC-32C of the 12 bytes before u32
 *
 * All numbers are little-endian. The snapshot file (snapshot-format.ts) has checks for every byte. Its index is the
 * last included log entry, and its term is 0, because backups are not used in elections.
 *
 * Format 3 is for automatic backups, whose attachments are stored beside the file. Its list of attachments is empty.
 *
 * With a backup key, the whole file is encrypted (backup-codec.ts).
 *
 * A 0.1 backup has the same header, but no attachments: the snapshot file follows directly.
 */
import { dirname } from 'node:path';
import type { LogIndex } from '../../raft/types.ts';
import { asLogIndex, asTerm } from '../../raft/types.ts';
import { crc32c } from '../../storage/files/crc32c.ts';
import {
  BackupError,
  DiskFullError,
  isDiskFull,
  NewerFormatError,
  SnapshotDamagedError,
} from '../../storage/errors.ts';
import { nodeFiles } from '../../storage/files/file-layer.ts';
import type { FileLayer, OpenFile } from '../../storage/files/file-layer.ts';
import { temporaryPathBeside } from '../../storage/files/temporary-names.ts';
import type { StoredSnapshot } from '../../storage/types.ts';
import { threadPoolCompression, type Compression } from '../../storage/snapshot/compression.ts';
import {
  readSnapshotData,
  scanSnapshotFile,
  writeSnapshotFile,
  type ScanOptions,
} from '../../storage/snapshot/snapshot-file.ts';
import { maxMetadataBytes, snapshotMagic } from '../../storage/snapshot/snapshot-format.ts';
import { encodeAttachments, readAttachment, skipAttachments, type BackupAttachment } from './backup-attachments.ts';
import { plainCodec, type BackupCodec, type BackupPieces, type ReadableFiles } from './backup-codec.ts';
import { damagedBackupError } from './backup-errors.ts';

const magic = 'RAFTBKUP';
/** Format 2 adds attachments other than images. */
const portableFormatVersion = 2;
const backupFormatVersion = 3;
/** An automatic backup is uploaded every day, so its size matters more than the time that it takes. */
const automaticQuality = 6;
const headerBytes = 16;

interface BackupPorts {
  readonly files?: FileLayer;
  readonly codec?: BackupCodec;
  readonly compression?: Compression;
}

interface ReadingPorts extends Pick<BackupPorts, 'compression'> {
  readonly files?: ReadableFiles;
}

/** A verified backup. */
export interface BackupFile {
  /** The last included log entry. */
  readonly index: LogIndex;
  readonly metadata: Uint8Array;
  /** The length of the file. */
  readonly bytes: number;
  /** The length of the uncompressed data. */
  readonly plainBytes: number;
  /** False if the attachments are stored beside the file. */
  readonly isPortable: boolean;
  /** True if release 0.1 wrote the file. Its data needs a conversion. */
  readonly isEarlier: boolean;
  /** Yields each attachment and verifies it again. Throws BackupError. */
  attachments(): AsyncIterable<BackupAttachment>;
  /** Yields the data in chunks and verifies each of them again. Throws BackupError. */
  data(): AsyncIterable<Uint8Array>;
}

/** How a backup gets to its path. */
export interface BackupPlacement {
  /** An unused path in the same folder. */
  readonly temporary: string;
  /** Moves the verified temporary file into place. */
  readonly place: () => Promise<void>;
}

/**
 * Writes a backup with mode 0600, reads it back, and then atomically moves it to `path`. An interrupted call may leave
 * a `.tmp` file behind. The file is written strictly from start to end, which is all that some cloud drives allow.
 *
 * @param describe returns the metadata, once the attachments are written
 * @throws DiskFullError, system errors, or whatever `placement.place` throws, leaving any existing file unchanged
 */
export async function writeBackup(
  path: string,
  index: LogIndex,
  describe: () => Uint8Array,
  data: BackupPieces,
  attachments: AsyncIterable<BackupAttachment> | Iterable<BackupAttachment>,
  { files = nodeFiles, compression = threadPoolCompression, codec = plainCodec }: BackupPorts = {},
  placement?: BackupPlacement,
): Promise<{ readonly bytes: number }> {
  const temporary = placement?.temporary ?? temporaryPathBeside(path);
  async function* content(): AsyncGenerator<Uint8Array> {
    yield encodeHeader(portableFormatVersion);
    yield* encodeAttachments(attachments);
    yield* await encodeSnapshotPart(index, describe(), data, compression);
  }
  try {
    // Close the file before reading it back.
    {
      await using file = await files.open(temporary, 'create');
      await codec.write(file, content());
      await file.sync();
    }
    const { bytes } = await readBackup(temporary, { files: await codec.unlock(temporary, files), compression });
    await (placement?.place() ?? files.rename(temporary, path));
    await files.syncDirectory(dirname(path));
    return { bytes: codec.storedBytes(bytes) };
  } catch (error) {
    await files.remove(temporary).catch(() => undefined); // report the first error
    throw isDiskFull(error) ? new DiskFullError(path, error) : error;
  }
}

/** Returns the bytes of a backup in format 3. */
export async function encodeAutomaticBackup(
  index: LogIndex,
  metadata: Uint8Array,
  data: AsyncIterable<Uint8Array>,
  compression: Compression,
): Promise<Uint8Array> {
  const pieces: Uint8Array[] = [encodeHeader(backupFormatVersion)];
  for await (const piece of encodeAttachments([])) pieces.push(piece);
  return Buffer.concat([
    ...pieces,
    ...(await encodeSnapshotPart(index, metadata, data, compression, automaticQuality)),
  ]);
}

/**
 * Reads and verifies a backup.
 *
 * @throws BackupError, or a system error if the file is unreadable
 */
export async function readBackup(
  path: string,
  { files = nodeFiles, compression = threadPoolCompression }: ReadingPorts = {},
): Promise<BackupFile> {
  const { isEarlier, isPortable } = await readHeader(path, files);
  const contents = attachmentsOf(path, files, isEarlier);
  let step = await contents.next();
  while (step.done !== true) step = await contents.next();
  const start = step.value;
  const snapshotFiles = snapshotPartOf(files, start);
  const { id, metadata, plainBytes } = await scanSnapshotPart(path, snapshotFiles, { decompress: true, compression });
  return {
    index: asLogIndex(id.index),
    metadata,
    bytes: start + id.bytes,
    isPortable,
    isEarlier,
    attachments: () => attachmentsOf(path, files, isEarlier),
    plainBytes,
    async *data() {
      const pieces = readSnapshotData(path, id, snapshotFiles, compression)[Symbol.asyncIterator]();
      for (;;) {
        const next = await asBackupError(path, () => pieces.next());
        if (next.done === true) return;
        yield next.value;
      }
    },
  };
}

/**
 * Verifies everything but the content of the attachments, which can be a thousand times as large as the rest.
 *
 * @throws like `readBackup`
 */
export async function skimBackup(
  path: string,
  { files = nodeFiles }: ReadingPorts = {},
): Promise<Pick<BackupFile, 'metadata' | 'bytes'>> {
  const { isEarlier } = await readHeader(path, files);
  const file = await files.open(path, 'read');
  const start = await (isEarlier ? Promise.resolve(headerBytes) : skipAttachments(file, headerBytes)).finally(() =>
    file.close(),
  );
  if (start === null) throw damagedBackupError(path, 'an attachment is incomplete');
  const { id, metadata } = await scanSnapshotPart(path, snapshotPartOf(files, start), { decompress: false });
  return { metadata, bytes: start + id.bytes };
}

async function encodeSnapshotPart(
  index: LogIndex,
  metadata: Uint8Array,
  data: BackupPieces,
  compression: Compression,
  quality?: number,
): Promise<Uint8Array[]> {
  if (metadata.length > maxMetadataBytes) throw new RangeError(`Metadata of ${metadata.length} bytes`);
  const pieces: Uint8Array[] = [];
  const file = { write: (bytes: Uint8Array) => Promise.resolve(void pieces.push(bytes)) };
  await writeSnapshotFile(file, { index, term: asTerm(0) }, metadata, data, compression, quality);
  return pieces;
}

async function scanSnapshotPart(path: string, part: ReadableFiles, options: ScanOptions): Promise<StoredSnapshot> {
  const scanned = await asBackupError(path, () => scanSnapshotFile(path, part, options));
  if (scanned.type === 'damaged') throw damagedBackupError(path, scanned.reason);
  return scanned.snapshot;
}

/** Yields the attachments, and returns the position of the snapshot file. */
async function* attachmentsOf(
  path: string,
  files: ReadableFiles,
  isEarlier: boolean,
): AsyncGenerator<BackupAttachment, number> {
  if (isEarlier) return headerBytes;
  await using file = await files.open(path, 'read');
  for (let at = headerBytes; ;) {
    const read = await readAttachment(file, at);
    if (read === null) throw damagedBackupError(path, 'an attachment is incomplete or has a wrong checksum');
    if (read.attachment === null) return read.end;
    yield read.attachment;
    at = read.end;
  }
}

function encodeHeader(version: number): Buffer {
  const header = Buffer.alloc(headerBytes);
  header.write(magic, 0, 8, 'latin1');
  header.writeUInt32LE(version, 8);
  header.writeUInt32LE(crc32c(header.subarray(0, 12)), 12);
  return header;
}

async function readHeader(path: string, files: ReadableFiles): Promise<Pick<BackupFile, 'isEarlier' | 'isPortable'>> {
  const header = Buffer.alloc(headerBytes + snapshotMagic.length);
  await using file = await files.open(path, 'read');
  const length = await file.read(header, 0);
  const begins = header.toString('latin1', 0, Math.min(length, magic.length));
  if (length === 0 || !magic.startsWith(begins)) {
    throw new BackupError('not-a-backup', `${path} is not a Raftpad backup. Nothing was changed. Choose another file.`);
  }
  if (length < headerBytes || header.readUInt32LE(12) !== crc32c(header.subarray(0, 12))) {
    throw damagedBackupError(path, 'the checksum of the header is wrong');
  }
  const version = header.readUInt32LE(8);
  if (version > backupFormatVersion) throw newer(path, version);
  if (version < 1) throw damagedBackupError(path, `format ${version} does not exist`);
  // No attachment can begin like this, because it would be longer than a gigabyte.
  const isEarlier = header.toString('latin1', headerBytes) === snapshotMagic;
  return { isEarlier, isPortable: version <= portableFormatVersion };
}

/** Translates errors about the snapshot file into errors about the backup. */
async function asBackupError<T>(path: string, read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof NewerFormatError) throw newer(path, error.found);
    if (error instanceof SnapshotDamagedError) throw damagedBackupError(path, error.reason, error);
    throw error;
  }
}

function newer(path: string, version: number): BackupError {
  const message =
    `The backup ${path} was written by a newer Raftpad (format ${version}; this version supports up to ` +
    `${backupFormatVersion}). Nothing was changed. Update Raftpad on this laptop.`;
  return new BackupError('newer', message);
}

function snapshotPartOf(files: ReadableFiles, start: number): ReadableFiles {
  return { open: async (path, access) => new SnapshotPart(await files.open(path, access), start) };
}

/** The snapshot file inside of a backup. */
class SnapshotPart implements OpenFile {
  readonly #file: OpenFile;
  readonly #start: number;

  constructor(file: OpenFile, start: number) {
    this.#file = file;
    this.#start = start;
  }

  async size(): Promise<number> {
    return (await this.#file.size()) - this.#start;
  }

  read(into: Uint8Array, position: number): Promise<number> {
    return this.#file.read(into, this.#start + position);
  }

  write(bytes: Uint8Array, position: number): Promise<void> {
    return this.#file.write(bytes, this.#start + position);
  }

  writeDurably(bytes: Uint8Array, position: number): Promise<void> {
    return this.#file.writeDurably(bytes, this.#start + position);
  }

  truncate(length: number): Promise<void> {
    return this.#file.truncate(this.#start + length);
  }

  sync(): Promise<void> {
    return this.#file.sync();
  }

  close(): Promise<void> {
    return this.#file.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
