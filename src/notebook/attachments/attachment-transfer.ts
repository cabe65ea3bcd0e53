/** Both sides of `/raftpad/image/1`. Each request specifies a byte range of a file, and the response is those bytes. */
import { typeOfAttachment } from '../../api/attachments/attachments.ts';
import { ProtocolError, UnreachableError } from '../../network/errors.ts';
import { networkLimits } from '../../network/protocols.ts';
import type { RequestResponder, RequestStream } from '../../network/types.ts';
import type { ProgressClock } from '../../system/time-limits.ts';
import { DecodeError, guardDecode, required, wholeNumber } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import { delay, type Clock } from '../../system/clock.ts';
import type { AttachmentStore } from './attachment-store.ts';
import { identifyAs, type Attachment } from './identify-image.ts';
import {
  encodeReleaseResponse,
  decodeReleaseRequest,
  type ReleaseResponse,
  type ReleaseRequest,
} from './release-request.ts';

type NeedsOfLaptop = (question: ReleaseRequest) => Promise<ReleaseResponse>;

/** Answers the requests on one stream. An empty answer means that this laptop does not have the attachment. */
export class AttachmentSender implements RequestResponder {
  readonly #store: Pick<AttachmentStore, 'check' | 'readRange'>;
  readonly #needs: NeedsOfLaptop;
  readonly #progress: ProgressClock | undefined;
  #verified: string | null = null;

  constructor(
    store: Pick<AttachmentStore, 'check' | 'readRange'>,
    needs: NeedsOfLaptop = () => Promise.resolve(null),
    progress?: ProgressClock,
  ) {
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
    if (this.#verified !== name && !(await this.#store.check(name))) return new Uint8Array();
    this.#verified = name;
    this.#progress?.advanced();
    return await this.#store.readRange(name, offset, bytes);
  }

  close(): void {
    this.#verified = null;
  }
}

const minChunkBytes = 16 * 1024;
/** A heartbeat waits behind at most one chunk, so chunks shrink if they add more than this to a round trip. */
const chunkTargetMs = 50;
/**
 * If even the smallest chunks queue for this long, the network is congested, so each is followed by an equally long
 * pause.
 */
const longQueueMs = 200;
/** A download is saved to disk after this many bytes, which bounds what a crash can lose. */
const unsavedBytes = 1024 * 1024;
/** After `patienceMs`, a sender slower than this is abandoned in favour of other members. */
const minBytesPerMs = 16;
const patienceMs = 10_000;

/** Fetches attachments over one stream. */
export class AttachmentReceiver {
  readonly #clock: Clock;
  readonly #store: AttachmentStore;
  readonly #stream: RequestStream;
  #chunkBytes = minChunkBytes;
  #pausedMs = 0;
  #shortestTripMs = Infinity;

  constructor(clock: Clock, store: AttachmentStore, stream: RequestStream) {
    this.#clock = clock;
    this.#store = store;
    this.#stream = stream;
  }

  /**
   * Resolves when the attachment is verified and durable. Resumes an interrupted download, even if it was from another
   * member.
   *
   * @throws UnreachableError, ProtocolError if the content is wrong, or any error from the store
   */
  async fetch({ name, bytes }: Attachment): Promise<void> {
    const content = new Uint8Array(bytes);
    const earlier = (await this.#store.readPartial(name)).subarray(0, bytes);
    content.set(earlier);
    // The earlier bytes may be at fault, so give this sender a second attempt from the beginning.
    for (const offset of new Set([earlier.length, 0])) {
      await this.#fill(name, content, offset);
      const received = await identifyAs(content, typeOfAttachment(name)).catch(() => null);
      const isRight = received?.name === name;
      if (isRight) await this.#store.addCopy(content, received);
      await this.#store.removePartial(name);
      if (isRight) return;
    }
    throw new ProtocolError('it sent an attachment whose content does not match its name');
  }

  async #fill(name: string, content: Uint8Array, start: number): Promise<void> {
    const startedMs = this.#clock.awakeMs();
    this.#pausedMs = 0;
    let [saved, offset] = [start, start];
    const save = async (): Promise<void> => {
      if (offset > saved) await this.#store.writePartial(name, saved, content.subarray(saved, offset));
      saved = offset;
    };
    try {
      while (offset < content.length) {
        const deadlineMs = startedMs + this.#pausedMs + patienceMs + (offset - start) / minBytesPerMs;
        if (this.#clock.awakeMs() > deadlineMs) throw new UnreachableError('The member sends too slowly.');
        if (offset - saved >= unsavedBytes) await save();
        const chunk = await this.#chunk(name, offset, Math.min(this.#chunkBytes, content.length - offset));
        content.set(chunk, offset);
        offset += chunk.length;
      }
    } catch (error) {
      await save();
      throw error;
    }
  }

  async #chunk(name: string, offset: number, size: number): Promise<Uint8Array> {
    const askedMs = this.#clock.awakeMs();
    const chunk = await this.#stream.ask(raftpad.ImageRequest.encode({ name, offset, size }), (answer) => answer);
    if (chunk.length === 0) throw new UnreachableError('The member no longer has the attachment.');
    if (chunk.length !== size) throw new ProtocolError('it sent a part of an attachment with the wrong length');
    const tookMs = this.#clock.awakeMs() - askedMs;
    this.#shortestTripMs = Math.min(this.#shortestTripMs, tookMs);
    const delayMs = tookMs - this.#shortestTripMs;
    if (delayMs > longQueueMs && size <= minChunkBytes) await this.#giveWay(delayMs);
    if (delayMs > chunkTargetMs) this.#chunkBytes = Math.max(minChunkBytes, this.#chunkBytes / 2);
    else if (delayMs < chunkTargetMs / 2 && size === this.#chunkBytes) {
      this.#chunkBytes = Math.min(networkLimits.requestFrameBytes, 2 * size);
    }
    return chunk;
  }

  async #giveWay(durationMs: number): Promise<void> {
    this.#pausedMs += durationMs;
    await delay(this.#clock, durationMs);
  }
}
