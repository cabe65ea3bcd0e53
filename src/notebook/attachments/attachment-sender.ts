/** The serving side of `/raftpad/image/2`. Each request specifies a byte range of a file, and the response is those bytes. */
import { networkLimits } from '../../network/protocols.ts';
import type { RequestResponder } from '../../network/types.ts';
import type { ProgressClock } from '../../system/time-limits.ts';
import { DecodeError, guardDecode, required, wholeNumber } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import type { AttachmentStore } from './attachment-store.ts';
import type { Attachment } from './identify-image.ts';
import {
  encodeReleaseResponse,
  decodeReleaseRequest,
  type ReleaseResponse,
  type ReleaseRequest,
} from './release-request.ts';

type NeedsOfLaptop = (question: ReleaseRequest) => Promise<ReleaseResponse>;
type SenderStore = Pick<AttachmentStore, 'get' | 'check' | 'readRange'>;

/** Files are read in blocks of this size, because each read takes three round trips to the thread pool. */
const blockBytes = 1024 * 1024;

/** Answers the requests on one stream. An empty answer means that this laptop does not have the attachment. */
export class AttachmentSender implements RequestResponder {
  readonly #store: SenderStore;
  readonly #needs: NeedsOfLaptop;
  readonly #progress: ProgressClock | undefined;
  #file: OutgoingFile | null = null;

  constructor(store: SenderStore, needs: NeedsOfLaptop = () => Promise.resolve(null), progress?: ProgressClock) {
    this.#progress = progress;
    this.#needs = needs;
    this.#store = store;
  }

  async answer(request: Uint8Array): Promise<Uint8Array> {
    const wire = guardDecode('image request', () => raftpad.ImageRequest.decode(request));
    if (wire.release) {
      const question = decodeReleaseRequest(wire.release);
      return encodeReleaseResponse(question, await this.#needs(question));
    }
    const name = required(wire.name, 'name');
    const offset = wholeNumber(wire.offset, 'offset');
    const bytes = wholeNumber(wire.size, 'size');
    if (bytes > networkLimits.requestFrameBytes) throw new DecodeError('size is out of range');
    const stored = this.#store.get(name);
    if (stored === undefined) return new Uint8Array();
    if (this.#file?.attachment !== stored) {
      await this.#file?.isIntact; // one check at a time
      this.#file = new OutgoingFile(this.#store, stored);
    }
    this.#progress?.advanced();
    return await this.#file.read(offset, bytes);
  }

  close(): void {
    this.#file = null;
  }
}

/** A file is verified while it is being sent, so that the link does not wait. A corrupt one never gets its last chunk. */
class OutgoingFile {
  readonly attachment: Attachment;
  readonly isIntact: Promise<boolean>;
  readonly #store: SenderStore;
  #block: Uint8Array = new Uint8Array();
  #blockOffset = 0;

  constructor(store: SenderStore, attachment: Attachment) {
    this.attachment = attachment;
    this.#store = store;
    this.isIntact = store.check(attachment.name).catch(() => false);
  }

  async read(offset: number, size: number): Promise<Uint8Array> {
    const { name, bytes } = this.attachment;
    if (offset < this.#blockOffset || offset + size > this.#blockOffset + this.#block.length) {
      this.#block = await this.#store.readRange(name, offset, Math.max(0, Math.min(blockBytes, bytes - offset)));
      this.#blockOffset = offset;
    }
    const chunk = this.#block.subarray(offset - this.#blockOffset).subarray(0, size);
    const isLast = chunk.length < size || offset + size >= bytes;
    return isLast && !(await this.isIntact) ? new Uint8Array() : chunk;
  }
}
