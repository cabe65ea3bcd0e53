import { typeOfAttachment } from '../../api/attachments/attachments.ts';
import type { Clock } from '../../system/clock.ts';
import type { AttachmentStore } from './attachment-store.ts';
import { identifyAs, type Attachment } from './identify-image.ts';

export type DownloadStore = Pick<AttachmentStore, 'readPartial' | 'writePartial' | 'removePartial' | 'addCopy'>;

/**
 * Progress is saved once this many bytes have arrived and this much time has passed, which bounds what a crash can lose. On a fast link, a
 * photo is complete sooner, and so is written only once.
 */
const unsaved = { bytes: 1024 * 1024, ms: 1_000 };

/** The content of one attachment while it arrives, from the first byte to the last. */
export class Download {
  readonly attachment: Attachment;
  readonly #clock: Clock;
  readonly #store: DownloadStore;
  readonly #content: Uint8Array;
  #receivedBytes = 0;
  #savedBytes = 0;
  #savedAtMs: number;

  constructor(clock: Clock, store: DownloadStore, attachment: Attachment) {
    this.attachment = attachment;
    this.#clock = clock;
    this.#store = store;
    this.#content = new Uint8Array(attachment.bytes);
    this.#savedAtMs = clock.awakeMs();
  }

  get receivedBytes(): number {
    return this.#receivedBytes;
  }

  get isComplete(): boolean {
    return this.#receivedBytes === this.#content.length;
  }

  get isSaveDue(): boolean {
    const isOld = this.#clock.awakeMs() - this.#savedAtMs >= unsaved.ms;
    return isOld && this.#receivedBytes - this.#savedBytes >= unsaved.bytes;
  }

  /** Starts with the bytes that an interrupted download has saved, even if they came from another member. */
  async resume(): Promise<void> {
    this.append((await this.#store.readPartial(this.attachment.name)).subarray(0, this.#content.length));
    this.#savedBytes = this.#receivedBytes;
  }

  append(chunk: Uint8Array): void {
    this.#content.set(chunk, this.#receivedBytes);
    this.#receivedBytes += chunk.length;
  }

  /** Saves the progress for `resume`. */
  async save(): Promise<void> {
    const offset = this.#savedBytes;
    const bytes = this.#content.subarray(offset, this.#receivedBytes);
    this.#savedBytes = this.#receivedBytes;
    this.#savedAtMs = this.#clock.awakeMs();
    if (bytes.length > 0) await this.#store.writePartial(this.attachment.name, offset, bytes);
  }

  /** Stores the complete content durably if it matches its name. Otherwise discards it, and returns false. */
  async finish(): Promise<boolean> {
    const { name } = this.attachment;
    const received = await identifyAs(this.#content, typeOfAttachment(name)).catch(() => null);
    const isRight = received?.name === name;
    if (isRight) await this.#store.addCopy(this.#content, received);
    await this.#store.removePartial(name);
    this.#receivedBytes = 0;
    this.#savedBytes = 0;
    return isRight;
  }
}
