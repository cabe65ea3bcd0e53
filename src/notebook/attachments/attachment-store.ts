import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { attachmentLimits, isAttachmentName, typeOfAttachment } from '../../api/attachments/attachments.ts';
import { ApiError, messageOf } from '../../rpc/errors.ts';
import { listIfPresent } from '../../storage/archive.ts';
import { isDiskFull, nullIfMissing } from '../../storage/errors.ts';
import { makeDirectoryDurably, writeFileDurably } from '../../storage/files/durable-file.ts';
import { nodeFiles, readWholeFile, type FileLayer } from '../../storage/files/file-layer.ts';
import { systemClock, type Clock, type Timer } from '../../system/clock.ts';
import { logger } from '../../system/logger.ts';
import { Emitter } from '../../system/emitter.ts';
import { SerialQueue } from '../../system/serial-queue.ts';
import { readIndex, writeIndex, type AttachmentMarks, type StoredAttachment } from './attachment-index.ts';
import { hashChunkBytes, hashOf, identifyAs, identifyImage, type Attachment } from './identify-image.ts';

export type AttachmentReader = Pick<AttachmentStore, 'read'>;
/** Also tells an attachment that is damaged from one that this laptop does not have. */
export type HeldAttachments = Pick<AttachmentStore, 'read' | 'holds'>;

const indexDelayMs = 5_000;
const partialSuffix = '.partial';
/**
 * Replicated attachments may use this multiple of the storage budget, because each side of a partition can fill it
 * independently.
 */
const budgetsForCopies = 2;

/**
 * Stores a cluster's attachments on this laptop, one file each, in a folder that is created on demand. Methods that
 * write throw ApiError `disk-full` or `storage-failed`, or `not-a-member` after `close`.
 */
export class AttachmentStore {
  /** Emits the name of an attachment that was loaded, added or removed. */
  readonly changed = new Emitter<string>();
  /** Emits the name of an existing attachment that was added again, which means that a note is about to refer to it. */
  readonly addedAgain = new Emitter<string>();
  readonly #folder: string;
  readonly #files: FileLayer;
  readonly #clock: Clock;
  readonly #entries = new Map<string, StoredAttachment>();
  readonly #writes = new SerialQueue();
  #bytes = 0;
  #loaded: Promise<void> | null = null;
  #indexTimer: Timer | null = null;
  #isClosed = false;

  constructor(folder: string, files: FileLayer = nodeFiles, clock: Clock = systemClock) {
    this.#clock = clock;
    this.#folder = folder;
    this.#files = files;
  }

  /** Loads the list of stored attachments, which `get` and `all` rely on. Never rejects. */
  load(): Promise<void> {
    this.#loaded ??= this.#writes.run(() => this.#load()).catch((error: unknown) => this.#report(error));
    return this.#loaded;
  }

  get(name: string): StoredAttachment | undefined {
    return this.#entries.get(name);
  }

  /** Whether this laptop has the attachment, even if its file is damaged. */
  async holds(name: string): Promise<boolean> {
    return this.#entries.has(name) || (await this.#files.kindOf(join(this.#folder, name))) !== 'missing';
  }

  all(): StoredAttachment[] {
    return [...this.#entries.values()];
  }

  /**
   * Stores an attachment durably and returns its name. Identical content is deduplicated.
   *
   * @param described the attachment's metadata, optional for images
   * @throws ApiError `not-an-image`, `image-too-large`, `images-full`
   */
  add(content: Uint8Array, described?: Attachment): Promise<string> {
    return this.#add(content, described, 1);
  }

  /** Stores an attachment that the cluster has already accepted. Otherwise like `add`. */
  addCopy(content: Uint8Array, described?: Attachment): Promise<string> {
    return this.#add(content, described, budgetsForCopies);
  }

  hasRoomFor(bytes: number, budgets = budgetsForCopies): boolean {
    const { totalBytes, count } = attachmentLimits;
    return this.#bytes + bytes <= budgets * totalBytes && this.#entries.size < budgets * count;
  }

  /**
   * Returns the verified content, or null if the file is missing or corrupt, or the store is closed. Throws system
   * errors.
   */
  async read(name: string): Promise<Uint8Array | null> {
    let content: Uint8Array | null = null;
    const isIntact = await this.#verify(name, async (path) =>
      hashOf((content = await readWholeFile(path, this.#files))),
    );
    return isIntact ? content : null;
  }

  /** Verifies a file as `read` does, without holding it in memory. */
  check(name: string): Promise<boolean> {
    return this.#verify(name, async (path) => {
      const file = await this.#files.open(path, 'read');
      try {
        const hash = createHash('sha256');
        const piece = new Uint8Array(Math.min(hashChunkBytes, await file.size()));
        for (let at = 0, length; (length = await file.read(piece, at)) > 0; at += length)
          hash.update(piece.subarray(0, length));
        return hash.digest('hex');
      } finally {
        await file.close();
      }
    });
  }

  /** Returns unverified bytes of a file that `get` knows, or none if the file is gone. */
  async readRange(name: string, offset: number, size: number): Promise<Uint8Array> {
    const file = this.#isClosed ? null : await this.#files.open(join(this.#folder, name), 'read').catch(nullIfMissing);
    if (file === null) return new Uint8Array();
    const bytes = new Uint8Array(size);
    return bytes.subarray(0, await file.read(bytes, offset).finally(() => file.close()));
  }

  /** Deletes an attachment. `isStillDue` is checked after all queued writes, because one of them may add it again. */
  remove(name: string, isStillDue: () => boolean): Promise<void> {
    return this.#write(async () => {
      if (!isStillDue()) return;
      await this.#files.removeTree(join(this.#folder, name));
      this.#forget(name);
    });
  }

  /** Updates an attachment's marks, which are persisted within seconds. */
  mark(name: string, marks: Partial<AttachmentMarks>): void {
    const entry = this.get(name);
    if (entry === undefined) return;
    // Mutate in place, because `read` uses object identity to detect a replaced file.
    Object.assign(entry, marks);
    this.#indexChanged();
  }

  /** Returns the unverified bytes of an interrupted transfer. */
  async readPartial(name: string): Promise<Uint8Array> {
    return (
      (await readWholeFile(join(this.#folder, name + partialSuffix), this.#files).catch(nullIfMissing)) ??
      new Uint8Array()
    );
  }

  /** Saves received bytes. Offset 0 discards the earlier ones. */
  writePartial(name: string, offset: number, bytes: Uint8Array): Promise<void> {
    return this.#write(async () => {
      const path = join(this.#folder, name + partialSuffix);
      await this.#files.makeDirectory(this.#folder);
      if (offset === 0) await this.#files.removeTree(path);
      const file = await this.#files.open(path, offset === 0 ? 'create' : 'write');
      await file.write(bytes, offset).finally(() => file.close());
    });
  }

  removePartial(name: string): Promise<void> {
    return this.#write(() => this.#files.removeTree(join(this.#folder, name + partialSuffix)));
  }

  /** Returns the names of attachments with an interrupted transfer. */
  async partials(): Promise<string[]> {
    const names = await listIfPresent(this.#folder, this.#files);
    // A complete attachment can also have the extension `partial`.
    return names
      .flatMap((name) => (name.endsWith(partialSuffix) ? name.slice(0, -partialSuffix.length) : []))
      .filter(isAttachmentName);
  }

  /**
   * Stops all writes, and resolves once the folder can be moved. A later write would end up in the next cluster's
   * folder.
   */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#saveIndex();
  }

  async #verify(name: string, hashAt: (path: string) => Promise<string>): Promise<boolean> {
    if (!isAttachmentName(name) || this.#isClosed) return false;
    const entry = this.get(name);
    const hash = await hashAt(join(this.#folder, name)).catch(nullIfMissing);
    if (hash !== null && name.startsWith(hash)) return true;
    // This makes us fetch the file again. Keep the corrupt one until then, because it may be the only copy.
    if (entry === this.get(name)) this.#forget(name);
    return false;
  }

  async #add(content: Uint8Array, described: Attachment | undefined, budgets: number): Promise<string> {
    const attachment = described ?? (await identifyImage(content));
    const { name } = attachment;
    await this.#write(async () => {
      if (this.#entries.has(name) && (await this.check(name))) {
        this.mark(name, { unusedSinceMs: null, releasedIndex: undefined });
        return this.addedAgain.emit(name);
      }
      if (!this.hasRoomFor(content.length, budgets)) throw imagesFullError();
      await makeDirectoryDurably(this.#folder, this.#files);
      await writeFileDurably(join(this.#folder, name), content, this.#files);
      this.#enter(attachment);
      this.#indexChanged();
    });
    return name;
  }

  async #load(): Promise<void> {
    const names = await listIfPresent(this.#folder, this.#files);
    if (names.length === 0) return;
    const index = await readIndex(this.#folder, this.#files);
    for (const name of names) {
      if (this.#isClosed) return;
      const entry = index.get(name);
      if (entry !== undefined) this.#enter(entry);
      else await this.#inspect(name).catch((error: unknown) => this.#report(error));
    }
  }

  /** Handles a file that is missing from the index. */
  async #inspect(name: string): Promise<void> {
    if (name.endsWith('.tmp') && !isAttachmentName(name)) return await this.#files.remove(join(this.#folder, name));
    const content = await this.read(name);
    if (content === null) return;
    this.#enter(await identifyAs(content, typeOfAttachment(name)));
    this.#indexChanged();
  }

  #enter(attachment: Attachment): void {
    this.#bytes += attachment.bytes - (this.get(attachment.name)?.bytes ?? 0);
    this.#entries.set(attachment.name, { isConfirmed: false, otherHolder: null, unusedSinceMs: null, ...attachment });
    this.changed.emit(attachment.name);
  }

  #forget(name: string): void {
    this.#bytes -= this.get(name)?.bytes ?? 0;
    if (!this.#entries.delete(name)) return;
    this.#indexChanged();
    this.changed.emit(name);
  }

  #indexChanged(): void {
    if (!this.#isClosed) this.#indexTimer ??= this.#clock.after(indexDelayMs, () => void this.#saveIndex()).unref();
  }

  #saveIndex(): Promise<void> {
    return this.#writes.run(async () => {
      if (this.#indexTimer === null) return;
      this.#indexTimer.cancel();
      this.#indexTimer = null;
      await writeIndex(this.#folder, this.all(), this.#files).catch((error: unknown) => this.#report(error));
    });
  }

  async #write(change: () => Promise<void>): Promise<void> {
    await this.load();
    if (this.#isClosed) throw new ApiError('not-a-member', 'This member stopped before the file was saved.');
    try {
      await this.#writes.run(change);
    } catch (error) {
      if (error instanceof ApiError) throw error;
      const code = isDiskFull(error) ? 'disk-full' : 'storage-failed';
      throw new ApiError(
        code,
        `An attachment could not be saved: ${messageOf(error)}. Check the disk and its free space.`,
        { cause: error },
      );
    }
  }

  #report(error: unknown): void {
    logger.error(`a file in ${this.#folder} could not be used: ${messageOf(error)}`);
  }
}

const imagesFullError = (): ApiError =>
  new ApiError(
    'images-full',
    'A cluster can hold up to 2 GB in at most 50,000 images and files. Nothing was added. Delete notes with attachments and empty the bin.',
  );
