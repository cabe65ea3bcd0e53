import { dirname } from 'node:path';
import { randomBytes } from 'node:crypto';
import { writeAndRename } from '../files/durable-file.ts';
import { DiskFullError, isDiskFull } from '../errors.ts';
import type { FileLayer, OpenFile } from '../files/file-layer.ts';
import { encodeSegmentHeader, finishFrame, padOf, segmentHeaderBytes } from './segment-format.ts';
import type { Pad, SegmentHeader } from './segment-format.ts';

export interface SegmentWriterOptions {
  readonly files: FileLayer;
  /** Disk space to reserve at a time. At least half of it is available until the disk is full. */
  readonly spareBytes: number;
  /** Called after each attempt to reserve space. */
  readonly onReserve: (hasSpace: boolean) => void;
}

/** The end offset and checksum of the last frame. */
export interface SegmentEnd {
  readonly end: number;
  readonly check: number;
}

/**
 * Appends frames to a segment, one at a time. Space is preallocated by writing zeros, so that terms and votes can still
 * be saved when the disk is full. Writes that do not change the file's length are also faster, because they skip the
 * file system's journal. For 1,000 O_DSYNC writes of 200 bytes on ext4, p50 / p99 latency is 0.144 / 1.1 ms when
 * appending, and 0.117 / 0.27 ms in preallocated space.
 */
export class SegmentWriter {
  readonly number: number;
  readonly #path: string;
  readonly #file: OpenFile;
  readonly #options: SegmentWriterOptions;
  readonly #salt: number;
  readonly #pad: Pad;
  #end: number;
  #check: number;
  /** The length of the file, with zeros after `#end`. */
  #length: number;
  /** The resize in progress. Never rejects. */
  #resizing: Promise<void> | null = null;
  /** The error of the last attempt to reserve space, if it failed. */
  #growthFailure: Error | null = null;
  #closed: Promise<void> | null = null;

  constructor(
    path: string,
    file: OpenFile,
    { number, salt }: SegmentHeader,
    { end, check }: SegmentEnd,
    length: number,
    options: SegmentWriterOptions,
  ) {
    this.number = number;
    this.#path = path;
    this.#file = file;
    this.#options = options;
    this.#salt = salt;
    this.#pad = padOf(salt);
    this.#end = end;
    this.#check = check;
    this.#length = length;
  }

  /**
   * Atomically creates a segment, with its first frame from `FrameEncoder`.
   *
   * @throws DiskFullError, without modifying anything
   */
  static async create(
    path: string,
    number: number,
    previousCheck: number,
    frame: Uint8Array,
    options: SegmentWriterOptions,
  ): Promise<SegmentWriter> {
    const { files, spareBytes } = options;
    const salt = randomBytes(4).readUInt32LE();
    const end = segmentHeaderBytes + frame.length;
    const content = Buffer.alloc(end + spareBytes);
    encodeSegmentHeader({ number, salt, previousCheck }, content);
    const check = finishFrame(frame, segmentHeaderBytes, { salt, pad: padOf(salt), previousCheck: salt });
    content.set(frame, segmentHeaderBytes);
    await createDurably(path, content, files);
    const file = await files.open(path, 'write');
    return new SegmentWriter(path, file, { number, salt, previousCheck }, { end, check }, content.length, options);
  }

  get end(): SegmentEnd {
    return { end: this.#end, check: this.#check };
  }

  /**
   * Durably appends a frame from `FrameEncoder`, modifying its bytes in place.
   *
   * @throws DiskFullError, which leaves the file unchanged and usable. After any other error, stop writing to the file.
   */
  async append(frame: Uint8Array): Promise<void> {
    await this.#ensureSpace(frame.length);
    const check = finishFrame(frame, this.#end, { salt: this.#salt, pad: this.#pad, previousCheck: this.#check });
    try {
      await this.#file.writeDurably(frame, this.#end);
    } catch (error) {
      if (!isDiskFull(error)) throw error;
      await this.#resizing;
      await this.#resize(() => this.#removeUnfinishedFrame());
      throw new DiskFullError(this.#path, error);
    }
    this.#end += frame.length;
    this.#check = check;
    if (this.#growthFailure === null) this.reserveSpace();
  }

  /** Starts preallocating space if little is left, or if `always` is set. */
  reserveSpace({ always = false }: { readonly always?: boolean } = {}): void {
    const { spareBytes } = this.#options;
    if (this.#resizing !== null || this.#closed !== null) return;
    if (always || this.#length - this.#end < spareBytes / 2) void this.#resize(() => this.#grow(spareBytes));
  }

  async #ensureSpace(bytes: number): Promise<void> {
    let isTried = false;
    while (this.#end + bytes > this.#length) {
      if (this.#resizing !== null) {
        await this.#resizing;
        continue;
      }
      if (isTried) {
        const failure = this.#growthFailure ?? new Error('the reserved space is too small');
        throw isDiskFull(failure) ? new DiskFullError(this.#path, failure) : failure;
      }
      isTried = true;
      const missing = this.#end + bytes - this.#length;
      await this.#resize(() => this.#grow(missing + this.#options.spareBytes));
    }
    if (this.#growthFailure !== null && !isDiskFull(this.#growthFailure)) throw this.#growthFailure;
  }

  /** Resizes must not overlap: two calls growing from the same length would overwrite frames with zeros. */
  #resize(task: () => Promise<void>): Promise<void> {
    if (this.#resizing !== null) throw new Error('The segment is already being resized');
    const done = task().finally(() => {
      this.#resizing = null;
    });
    this.#resizing = done.catch(() => undefined);
    return done;
  }

  /** Idempotent. Set `isComplete` if no more frames will follow, to free the reserved space. */
  close({ isComplete = false }: { readonly isComplete?: boolean } = {}): Promise<void> {
    this.#closed ??= this.#finish(isComplete);
    return this.#closed;
  }

  async #finish(isComplete: boolean): Promise<void> {
    await this.#resizing;
    // No sync: zeros that reappear after a power cut are harmless.
    if (isComplete && this.#length > this.#end) await this.#file.truncate(this.#end).catch(() => undefined);
    await this.#file.close();
  }

  /** Extends the file with zeros. Never rejects: the outcome is recorded in `#length` and `#growthFailure`. */
  async #grow(byBytes: number): Promise<void> {
    try {
      await this.#file.writeDurably(Buffer.alloc(byBytes), this.#length);
      this.#length += byBytes;
      this.#growthFailure = null;
    } catch (error) {
      this.#growthFailure = error instanceof Error ? error : new Error(String(error));
      // A nearly full disk may have accepted some of the zeros.
      if (isDiskFull(error)) this.#length = Math.max(this.#length, await this.#file.size().catch(() => 0));
    }
    this.#options.onReserve(this.#growthFailure === null);
  }

  /** Removes a partly written frame. Some file systems need new space even to overwrite reserved space. */
  async #removeUnfinishedFrame(): Promise<void> {
    await this.#file.truncate(this.#end);
    await this.#file.sync();
    if ((await this.#file.size()) !== this.#end) throw new Error('an unfinished write could not be removed');
    this.#length = this.#end;
  }
}

async function createDurably(path: string, content: Uint8Array, files: FileLayer): Promise<void> {
  try {
    await writeAndRename(path, content, files);
  } catch (error) {
    throw isDiskFull(error) ? new DiskFullError(path, error) : error;
  }
  // Outside of the try block: the new name may already be on the disk.
  await files.syncDirectory(dirname(path));
}
