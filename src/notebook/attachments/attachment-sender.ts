/** The serving side of `/raftpad/image/2`. Each request specifies a byte range of a file, and the response is those bytes. */
import { networkLimits } from '../../network/protocols.ts';
import type { RequestResponder } from '../../network/types.ts';
import type { ProgressClock } from '../../system/time-limits.ts';
import { DecodeError, guardDecode, required, wholeNumber } from '../../wire/checks.ts';
import { raftpad } from '../../wire/generated/raftpad.js';
import type { AttachmentStore } from './attachment-store.ts';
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
