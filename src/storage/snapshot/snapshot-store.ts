import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { makeDirectoryDurably, removeTemporaries } from '../files/durable-file.ts';
import { decisiveError, DiskFullError, isDiskFull, SnapshotDamagedError } from '../errors.ts';
import { nodeFiles } from '../files/file-layer.ts';
import type { FileLayer, OpenFile } from '../files/file-layer.ts';
import { threadPoolCompression, type Compression } from './compression.ts';
import { readSnapshotData, scanSnapshotFile, writeSnapshotFile, type ScanOptions } from './snapshot-file.ts';
import { maxMetadataBytes } from './snapshot-format.ts';
import { openSink } from './snapshot-sink.ts';
import type { LogPosition, SnapshotId, SnapshotSink, SnapshotSource, SnapshotStore, StoredSnapshot } from '../types.ts';

export interface SnapshotStoreOptions {
  readonly files?: FileLayer;
  readonly compression?: Compression;
  readonly keep?: number;
}

export interface OpenedSnapshots {
  readonly store: SnapshotStore;
  /** Damaged snapshots, newest first. The caller should archive them. */
  readonly damaged: readonly SnapshotDamagedError[];
}

interface SnapshotFile {
  readonly path: string;
  readonly snapshot: StoredSnapshot;
}

/**
 * Opens `snapshots/` of a locked data directory, creates the directory if necessary, and verifies all snapshots. The
 * files are named `<index>-<term>.snapshot` (snapshot-format.ts), or `<index>-<term>.copy.snapshot` for a second copy.
 * If only an older snapshot is valid, the caller must check that the log still contains all later entries.
 *
 * @throws NewerFormatError
 */
export async function openSnapshotStore(
  directory: string,
  { files = nodeFiles, compression = threadPoolCompression, keep = 2 }: SnapshotStoreOptions = {},
): Promise<OpenedSnapshots> {
  await makeDirectoryDurably(directory, files);
  const valid: SnapshotFile[] = [];
  const damaged: SnapshotDamagedError[] = [];
  for (const { name, index, term } of listed(await files.list(directory))) {
    const path = join(directory, name);
    const scanned = await scanSnapshotFile(path, files, { decompress: false });
    if (scanned.type === 'damaged') {
      damaged.push(new SnapshotDamagedError(path, scanned.validBytes, scanned.reason));
    } else if (scanned.snapshot.id.index !== index || scanned.snapshot.id.term !== term) {
      damaged.push(new SnapshotDamagedError(path, 0, 'the file name does not match the content'));
    } else {
      valid.push({ path, snapshot: scanned.snapshot });
    }
  }
  await removeTemporaries(directory, '', files);
  await files.syncDirectory(directory); // a killed process may have skipped this
  return { store: new DirectorySnapshotStore(directory, files, compression, keep, valid), damaged };
}

const copyChunkBytes = 1024 * 1024;

class DirectorySnapshotStore implements SnapshotStore {
  readonly #directory: string;
  readonly #files: FileLayer;
  readonly #compression: Compression;
  readonly #keep: number;
  /** Newest first. */
  #snapshots: readonly SnapshotFile[];
  /** The number of open sources per file. */
  readonly #sources = new Map<string, number>();
  readonly #obsolete = new Set<string>();
  #writes = 0;

  constructor(
    directory: string,
    files: FileLayer,
    compression: Compression,
    keep: number,
    snapshots: readonly SnapshotFile[],
  ) {
    this.#directory = directory;
    this.#files = files;
    this.#compression = compression;
    this.#keep = keep;
    this.#snapshots = snapshots;
  }

  get newest(): StoredSnapshot | null {
    return this.#snapshots[0]?.snapshot ?? null;
  }

  get all(): readonly StoredSnapshot[] {
    return this.#snapshots.map(({ snapshot }) => snapshot);
  }

  async write(
    position: LogPosition,
    metadata: Uint8Array,
    data: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  ): Promise<StoredSnapshot> {
    if (metadata.length > maxMetadataBytes) throw new RangeError(`Metadata of ${metadata.length} bytes`);
    return await this.#create(this.#pathOf(position), (file) =>
      writeSnapshotFile(file, position, metadata, data, this.#compression),
    );
  }

  async keepTwice(index: number): Promise<void> {
    const [only, second] = this.#snapshots.filter(({ snapshot }) => snapshot.id.index >= index);
    if (only === undefined) throw new RangeError(`No snapshot contains entry ${index}`);
    if (second !== undefined) return;
    const { id } = only.snapshot;
    const path = this.#pathOf(id, only.path === this.#pathOf(id) ? 'copy.snapshot' : 'snapshot');
    await using source = await this.source(id);
    // Copy byte for byte, so that both files have the same ID.
    await this.#create(path, async (file) => {
      for (let at = 0; at < id.bytes; at += copyChunkBytes) await file.write(await source.read(at, copyChunkBytes), at);
    });
  }

  async #create(path: string, fill: (file: OpenFile) => Promise<unknown>): Promise<StoredSnapshot> {
    this.#writes += 1;
    const temporary = `${path}.${this.#writes}.tmp`;
    try {
      // Close the file before reading it back.
      {
        await using file = await this.#files.open(temporary, 'create');
        await fill(file);
        await file.sync();
      }
      const snapshot = await verify(temporary, this.#files, { decompress: true, compression: this.#compression });
      await this.#install(temporary, { path, snapshot });
      return snapshot;
    } catch (error) {
      await this.#files.remove(temporary).catch(() => undefined); // report the first error
      throw isDiskFull(error) ? new DiskFullError(path, error) : decisiveError(error);
    }
  }

  read(id: SnapshotId): AsyncIterable<Uint8Array> {
    return readSnapshotData(this.#locate(id), id, this.#files, this.#compression);
  }

  async source(id: SnapshotId): Promise<SnapshotSource> {
    const path = this.#locate(id);
    const file = await this.#files.open(path, 'read');
    this.#sources.set(path, (this.#sources.get(path) ?? 0) + 1);
    let closed: Promise<void> | null = null;
    const release = async (): Promise<void> => {
      await file.close();
      this.#sources.set(path, (this.#sources.get(path) ?? 1) - 1);
      await this.#removeObsolete();
    };
    const close = (): Promise<void> => (closed ??= release());
    return {
      read: async (offset, length) => {
        const bytes = new Uint8Array(length);
        return bytes.subarray(0, await file.read(bytes, offset));
      },
      close,
      [Symbol.asyncDispose]: close,
    };
  }

  sink(id: SnapshotId): Promise<SnapshotSink> {
    return openSink(this.#directory, id, this.#files, this.#compression, async (partial, verified) => {
      const snapshot = verified ?? (await verify(partial, this.#files, { decompress: false }));
      const { index, term, bytes, check } = snapshot.id;
      if (index !== id.index || term !== id.term || bytes !== id.bytes || check !== id.check) {
        throw new SnapshotDamagedError(partial, 0, 'the file is not the announced snapshot');
      }
      await this.#install(partial, { path: this.#pathOf(id), snapshot });
      return snapshot;
    });
  }

  async keepOnly(id: SnapshotId): Promise<void> {
    await this.#retain(this.#snapshots.filter(({ path }) => path === this.#locate(id)));
    await this.#files.syncDirectory(this.#directory);
  }

  async removeBefore(index: number): Promise<void> {
    await this.#retain(this.#snapshots.filter(({ snapshot }) => snapshot.id.index >= index));
    const names = await this.#files.list(this.#directory);
    for (const name of names.filter((each) => Number.parseInt(each, 10) < index)) {
      const path = join(this.#directory, name);
      if (this.#obsolete.has(path)) throw new Error(`${path} is still in use`);
      await this.#files.remove(path);
    }
    await this.#files.syncDirectory(this.#directory);
  }

  /** Gives a durable and verified file its final name, and removes old snapshots. */
  async #install(from: string, file: SnapshotFile): Promise<void> {
    await this.#files.rename(from, file.path);
    await this.#files.syncDirectory(dirname(file.path));
    this.#obsolete.delete(file.path);
    const others = this.#snapshots.filter(({ path }) => path !== file.path);
    this.#snapshots = [...others, file].sort((a, b) => newestFirst(a.snapshot.id, b.snapshot.id));
    await this.#retain(this.#snapshots.slice(0, this.#keep));
  }

  #retain(kept: readonly SnapshotFile[]): Promise<void> {
    for (const file of this.#snapshots) if (!kept.includes(file)) this.#obsolete.add(file.path);
    this.#snapshots = kept;
    return this.#removeObsolete();
  }

  /** Removes obsolete snapshots. Files that are in use are removed later, or after a restart. */
  async #removeObsolete(): Promise<void> {
    for (const path of this.#obsolete) {
      if ((this.#sources.get(path) ?? 0) > 0) continue;
      const isGone = await this.#files.remove(path).then(
        () => true,
        () => false,
      );
      if (isGone) this.#obsolete.delete(path);
    }
  }

  /** Returns the path of a valid file of this snapshot, which may be its copy. */
  #locate(id: SnapshotId): string {
    return this.#snapshots.find(({ snapshot }) => isDeepStrictEqual(snapshot.id, id))?.path ?? this.#pathOf(id);
  }

  #pathOf(position: Pick<SnapshotId, 'index' | 'term'>, extension?: string): string {
    return join(this.#directory, snapshotFileName(position, extension));
  }
}

export function snapshotFileName({ index, term }: Pick<SnapshotId, 'index' | 'term'>, extension = 'snapshot'): string {
  return `${index}-${term}.${extension}`;
}

async function verify(path: string, files: FileLayer, how: ScanOptions): Promise<StoredSnapshot> {
  const scanned = await scanSnapshotFile(path, files, how);
  if (scanned.type === 'whole') return scanned.snapshot;
  throw new SnapshotDamagedError(path, scanned.validBytes, scanned.reason);
}

interface ListedSnapshot {
  readonly name: string;
  readonly index: number;
  readonly term: number;
}

function listed(names: readonly string[]): ListedSnapshot[] {
  return names
    .flatMap((name): ListedSnapshot[] => {
      const match = /^(\d+)-(\d+)(?:\.copy)?\.snapshot$/.exec(name);
      return match === null ? [] : [{ name, index: Number(match[1]), term: Number(match[2]) }];
    })
    .sort((a, b) => newestFirst(a, b) || a.name.length - b.name.length); // the original before its copy
}

function newestFirst(a: { index: number; term: number }, b: { index: number; term: number }): number {
  return b.index - a.index || b.term - a.term;
}
