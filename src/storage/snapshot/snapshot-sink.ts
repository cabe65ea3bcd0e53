import { join } from 'node:path';
import { DiskFullError, isDiskFull, SnapshotDamagedError } from '../errors.ts';
import { closeOnFailure } from '../files/close-on-failure.ts';
import type { FileLayer, OpenFile } from '../files/file-layer.ts';
import type { Compression } from './compression.ts';
import { readSnapshotData, scanSnapshotFile } from './snapshot-file.ts';
import { maxSnapshotBytes } from './snapshot-format.ts';
import type { SnapshotId, SnapshotSink, StoredSnapshot } from '../types.ts';

/**
 * Receives a snapshot into `<index>-<term>.<check>-<bytes>.partial`. A transfer that was interrupted continues after
 * the last valid chunk.
 *
 * @param install verifies the durable file, unless `verified` is set, and gives the file its final name
 * @throws RangeError: invalid ID, or the snapshot is too large
 */
export async function openSink(
  directory: string,
  id: SnapshotId,
  files: FileLayer,
  compression: Compression,
  install: Install,
): Promise<SnapshotSink> {
  for (const number of [id.index, id.term, id.bytes, id.check]) {
    if (!Number.isSafeInteger(number) || number < 0) throw new RangeError(`${number} is not valid in a snapshot ID`);
  }
  if (id.bytes > maxSnapshotBytes) throw new RangeError(`A snapshot of ${id.bytes} bytes is too large`);
  const name = `${id.index}-${id.term}.${id.check}-${id.bytes}.partial`;
  const path = join(directory, name);
  let exists = false;
  for (const other of await files.list(directory)) {
    if (other === name) exists = true;
    else if (other.endsWith('.partial')) await files.remove(join(directory, other));
  }
  const offset = exists ? await validBytesOf(path, files) : 0;
  const file = await files.open(path, exists ? 'write' : 'create');
  await closeOnFailure(file, async () => {
    await file.truncate(offset);
    await file.sync();
    await files.syncDirectory(directory);
  });
  return new PartialFile(path, file, id, offset, files, compression, install);
}

type Install = (partial: string, verified: StoredSnapshot | null) => Promise<StoredSnapshot>;

class PartialFile implements SnapshotSink {
  readonly #path: string;
  readonly #file: OpenFile;
  readonly #id: SnapshotId;
  readonly #files: FileLayer;
  readonly #compression: Compression;
  readonly #install: Install;
  #offset: number;
  #unsyncedBytes = 0;
  /** Wakes the reader of `data` after new bytes or `close`. */
  #wake = (): void => undefined;
  /** The outcome of `data`: either the verified snapshot or the corruption that it found. */
  #verified: StoredSnapshot | null = null;
  #damage: SnapshotDamagedError | null = null;
  #closed: Promise<void> | null = null;

  constructor(
    path: string,
    file: OpenFile,
    id: SnapshotId,
    offset: number,
    files: FileLayer,
    compression: Compression,
    install: Install,
  ) {
    this.#path = path;
    this.#file = file;
    this.#id = id;
    this.#offset = offset;
    this.#files = files;
    this.#compression = compression;
    this.#install = install;
  }

  get offset(): number {
    return this.#offset;
  }

  async write(bytes: Uint8Array): Promise<void> {
    if (this.#offset + bytes.length > this.#id.bytes) {
      throw new RangeError(`More than the announced ${this.#id.bytes} bytes`);
    }
    try {
      await this.#file.write(bytes, this.#offset);
    } catch (error) {
      throw isDiskFull(error) ? new DiskFullError(this.#path, error) : error;
    }
    this.#offset += bytes.length;
    this.#wake();
    this.#unsyncedBytes += bytes.length;
    // Sync regularly, so that a crash does not lose a long transfer, and at the end, while `data` still reads.
    if (this.#unsyncedBytes < syncEveryBytes && this.#offset < this.#id.bytes) return;
    this.#unsyncedBytes = 0;
    await this.#file.sync();
  }

  async *data(): AsyncGenerator<Uint8Array> {
    try {
      yield* readSnapshotData(this.#path, this.#id, this.#files, this.#compression, {
        waitFor: (bytes) => this.#waitFor(bytes),
        verified: (snapshot) => {
          this.#verified = snapshot;
        },
      });
    } catch (error) {
      if (error instanceof SnapshotDamagedError) this.#damage = error;
      throw error;
    }
  }

  async finish(): Promise<StoredSnapshot> {
    if (this.#offset !== this.#id.bytes) {
      throw new SnapshotDamagedError(this.#path, this.#offset, `the file has fewer than ${this.#id.bytes} bytes`);
    }
    await this.#file.sync();
    await this.close(); // Windows does not rename an open file
    if (this.#damage !== null) throw this.#damage;
    try {
      return await this.#install(this.#path, this.#verified);
    } catch (error) {
      if (error instanceof SnapshotDamagedError) await this.#files.remove(this.#path);
      throw error;
    }
  }

  close(): Promise<void> {
    this.#closed ??= this.#close();
    this.#wake();
    return this.#closed;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    await this.#file.close();
    // More bytes cannot repair a damaged file.
    if (this.#damage !== null) await this.#files.remove(this.#path);
  }

  async #waitFor(bytes: number): Promise<void> {
    for (;;) {
      if (this.#closed !== null) throw new Error('The snapshot transfer was stopped.');
      if (this.#offset >= bytes) return;
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }
}

const syncEveryBytes = 8 * 1024 * 1024;

async function validBytesOf(path: string, files: FileLayer): Promise<number> {
  const scanned = await scanSnapshotFile(path, files, { decompress: false });
  return scanned.type === 'whole' ? scanned.snapshot.id.bytes : scanned.validBytes;
}
