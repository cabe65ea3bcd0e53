import { networkLimits } from '../../network/protocols.ts';
import type { PeerFrame } from '../../network/types.ts';
import { DecodeError } from '../../wire/checks.ts';
import type { Clock, Timer } from '../../system/clock.ts';

export type PartFrame = Extract<PeerFrame, { type: 'draft-part' | 'draft-receipt' }>;

const { draftPartBytes, draftWindowBytes, draftMessageBytes } = networkLimits;
/** How long to wait before retrying when the send queue is full. */
const retryMs = 50;

/**
 * A reliable, ordered channel to one member for messages of any size. It shares the raft stream, so messages are split
 * into parts and flow-controlled to keep heartbeats from queueing behind them.
 */
export class PartChannel {
  readonly #clock: Clock;
  readonly #send: (frame: PartFrame) => boolean;
  /** The unsent remainder of each message. */
  readonly #queue = new Set<{ rest: Uint8Array }>();
  #queuedBytes = 0;
  #unreadBytes = 0;
  #parts: Uint8Array[] = [];
  #partsBytes = 0;
  /** The bytes that were read since the last receipt. */
  #readBytes = 0;
  #retry: Timer | undefined;

  /** @param send returns false if the frame was dropped */
  constructor(clock: Clock, send: (frame: PartFrame) => boolean) {
    this.#clock = clock;
    this.#send = send;
  }

  get queuedBytes(): number {
    return this.#queuedBytes;
  }

  send(message: Uint8Array): void {
    this.#queue.add({ rest: message });
    this.#queuedBytes += message.length;
    this.#flush();
  }

  /** Returns the message that this frame completes, if any. Throws DecodeError. */
  received(frame: PartFrame): Uint8Array | null {
    if (frame.type === 'draft-receipt') {
      if (frame.size > this.#unreadBytes) throw new DecodeError('a receipt names more bytes than were sent');
      this.#unreadBytes -= frame.size;
      this.#flush();
      return null;
    }
    const { data, isLast } = frame;
    if (!isLast && data.length !== draftPartBytes) throw new DecodeError('a part of a draft is too short');
    this.#partsBytes += data.length;
    if (this.#partsBytes > draftMessageBytes) throw new DecodeError('a message about drafts is too long');
    this.#parts.push(data);
    this.#readBytes += data.length;
    this.#flush();
    if (!isLast) return null;
    const message = Buffer.concat(this.#parts);
    this.#parts = [];
    this.#partsBytes = 0;
    return message;
  }

  close(): void {
    this.#retry?.cancel();
    this.#queue.clear();
  }

  #flush(): void {
    if (this.#sendReceipt() && this.#sendParts()) return;
    this.#retry?.cancel();
    this.#retry = this.#clock.after(retryMs, () => this.#flush());
  }

  /** Acknowledges received data in batches, rather than once per keystroke. Returns false if the frame was dropped. */
  #sendReceipt(): boolean {
    if (this.#readBytes < draftPartBytes) return true;
    if (!this.#send({ type: 'draft-receipt', size: this.#readBytes })) return false;
    this.#readBytes = 0;
    return true;
  }

  /** Returns false if a frame was dropped. */
  #sendParts(): boolean {
    for (const message of this.#queue) {
      while (message.rest.length > 0) {
        if (this.#unreadBytes + draftPartBytes > draftWindowBytes) return true;
        const data = message.rest.subarray(0, draftPartBytes);
        if (!this.#send({ type: 'draft-part', data, isLast: data.length === message.rest.length })) return false;
        message.rest = message.rest.subarray(data.length);
        this.#queuedBytes -= data.length;
        this.#unreadBytes += data.length;
      }
      this.#queue.delete(message);
    }
    return true;
  }
}
