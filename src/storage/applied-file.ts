import { join } from 'node:path';
import { logger } from '../system/logger.ts';
import { errorCode, nullIfMissing } from './errors.ts';
import { crc32c } from './files/crc32c.ts';
import { readWholeFile, type FileLayer, type OpenFile } from './files/file-layer.ts';
import type { AppliedMark } from './types.ts';

const markBytes = 24;
const fileBytes = markBytes + 4;

/**
 * The file `outbox/applied` is overwritten in place and never synced, so it is cheap to write and survives a crash of the
 * process. It is only a hint: if it is missing, outdated or corrupt, the member learns the commit index from its leader.
 *
 *     epoch f64 · index f64 · term f64 · CRC-32C of the bytes before u32
 */
export class AppliedFile {
  readonly #path: string;
  readonly #files: FileLayer;
  #file: OpenFile | null = null;
  #writing: Promise<void> = Promise.resolve();
  #isClosed = false;
  #hasWarned = false;

  constructor(outboxPath: string, files: FileLayer) {
    this.#path = join(outboxPath, 'applied');
    this.#files = files;
  }

  /** Never rejects. */
  async read(): Promise<AppliedMark | null> {
    const bytes = await readWholeFile(this.#path, this.#files).catch(() => null);
    return bytes && decode(Buffer.from(bytes));
  }

  /** Never rejects. Wait for each write before starting the next. */
  write(mark: AppliedMark): Promise<void> {
    if (!this.#isClosed) this.#writing = this.#overwrite(mark).catch((error: unknown) => this.#warnOnce(error));
    return this.#writing;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#writing;
    await this.#file?.close();
    this.#file = null;
  }

  async #overwrite(mark: AppliedMark): Promise<void> {
    this.#file ??= await this.#open();
    await this.#file.write(encode(mark), 0);
  }

  async #open(): Promise<OpenFile> {
    const existing = await this.#files.open(this.#path, 'cached-write').catch(nullIfMissing);
    return existing ?? (await this.#files.open(this.#path, 'create'));
  }

  #warnOnce(error: unknown): void {
    if (!this.#hasWarned) logger.warn(`${this.#path} could not be written: ${errorCode(error) ?? String(error)}`);
    this.#hasWarned = true;
  }
}

function encode({ epoch, index, term }: AppliedMark): Buffer {
  const bytes = Buffer.alloc(fileBytes);
  bytes.writeDoubleLE(epoch, 0);
  bytes.writeDoubleLE(index, 8);
  bytes.writeDoubleLE(term, 16);
  bytes.writeUInt32LE(crc32c(bytes.subarray(0, markBytes)), markBytes);
  return bytes;
}

function decode(bytes: Buffer): AppliedMark | null {
  if (bytes.length < fileBytes || crc32c(bytes.subarray(0, markBytes)) !== bytes.readUInt32LE(markBytes)) return null;
  return { epoch: bytes.readDoubleLE(0), index: bytes.readDoubleLE(8), term: bytes.readDoubleLE(16) };
}
