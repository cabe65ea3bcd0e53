import type { Stream } from '@libp2p/interface';
import { Uint8ArrayList } from 'uint8arraylist';
import { DecodeError } from '../../wire/checks.ts';
import { ProtocolError } from '../errors.ts';
import { frameHeader, FrameDecoder, joinFrames } from './framing.ts';
import { skipEventsWithoutListeners } from './libp2p-patches.ts';
import { recordRead } from './stream-activity.ts';

export interface FramedStreamOptions {
  readonly maxFrameBytes: number;
  readonly maxQueuedBytes: number;
  /** Called when any data arrives, even a partial frame. */
  readonly onBytes?: () => void;
  /** Throws DecodeError or ProtocolError for an invalid frame. The stream is then reset, and `onBroken` gets the reason. */
  readonly onFrame: (frame: Uint8Array) => void;
  /** Called if the peer violates the protocol, followed by `onClosed`. */
  readonly onBroken: (reason: string) => void;
  /** Called exactly once, whatever the cause. */
  readonly onClosed: () => void;
}

/** Frames are coalesced up to this size. Larger writes would delay the connection's other streams. */
const writeBytes = 256 * 1024;
/** Frames at least this large are not copied, so callers must not modify them after `send`. */
const uncopiedBytes = 16 * 1024;

/**
 * A long-lived stream of frames between two members. Frames sent in response to the same event are batched into one
 * write. If the peer reads too slowly, they wait in a bounded queue.
 */
export class FramedStream {
  readonly #stream: Stream;
  readonly #options: FramedStreamOptions;
  readonly #decoder: FrameDecoder;
  #queue: Uint8Array[] = [];
  #queuedBytes = 0;
  #flushPlanned = false;
  #closed = false;

  constructor(stream: Stream, options: FramedStreamOptions) {
    this.#stream = stream;
    this.#options = options;
    this.#decoder = new FrameDecoder(options.maxFrameBytes);
    skipEventsWithoutListeners(stream);
    stream.addEventListener('close', () => this.#onClose());
    stream.addEventListener('remoteCloseWrite', () => this.#onEnd());
    stream.addEventListener('drain', () => this.#flush());
    stream.addEventListener('message', ({ data }) => this.#onMessage(data));
    if (stream.status !== 'open') queueMicrotask(() => this.#onClose());
  }

  /** Returns false if the frame was dropped, because the stream is closed or its queue is full. */
  send(frame: Uint8Array): boolean {
    if (this.#closed || this.#queuedBytes + frame.byteLength > this.#options.maxQueuedBytes) return false;
    if (frame.byteLength > this.#options.maxFrameBytes) return false;
    this.#queue.push(frame);
    this.#queuedBytes += frame.byteLength;
    if (!this.#flushPlanned) {
      this.#flushPlanned = true;
      process.nextTick(() => {
        this.#flushPlanned = false;
        this.#flush();
      });
    }
    return true;
  }

  /** Resets the stream and drops queued frames. */
  close(): void {
    this.#stream.abort(new Error('closed'));
    this.#onClose();
  }

  #flush(): void {
    while (!this.#closed && this.#queue.length > 0 && !this.#stream.writableNeedsDrain) {
      const batch = this.#takeBatch();
      try {
        this.#stream.send(toWrite(batch));
      } catch {
        // The stream was closed, or its buffer is over the limit.
        this.close();
      }
    }
  }

  #takeBatch(): readonly Uint8Array[] {
    let bytes = 0;
    let count = 0;
    for (const frame of this.#queue) {
      if (count > 0 && bytes + frame.byteLength > writeBytes) break;
      bytes += frame.byteLength;
      count += 1;
    }
    this.#queuedBytes -= bytes;
    if (count < this.#queue.length) return this.#queue.splice(0, count);
    const all = this.#queue;
    this.#queue = [];
    return all;
  }

  #onMessage(data: Uint8Array | Uint8ArrayList): void {
    if (this.#closed) return;
    recordRead(this.#stream);
    this.#options.onBytes?.();
    // Throwing from a listener crashes the process. That is right for our own bugs, but not for a peer's invalid data.
    try {
      for (const frame of this.#decoder.push(data)) {
        this.#options.onFrame(frame);
        // `onFrame` may have closed the stream.
        if (this.#isClosed()) return;
      }
    } catch (error) {
      if (!(error instanceof DecodeError || error instanceof ProtocolError)) throw error;
      this.#options.onBroken(error.message);
      this.close();
    }
  }

  /**
   * Handles the peer closing the stream gracefully. Doing so mid-frame is a protocol violation, whereas a dropped
   * connection is not.
   */
  #onEnd(): void {
    if (!this.#closed && this.#decoder.unfinished) this.#options.onBroken('a frame was cut short');
    this.close();
  }

  #isClosed(): boolean {
    return this.#closed;
  }

  #onClose(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#queue = [];
    this.#queuedBytes = 0;
    this.#options.onClosed();
  }
}

function toWrite(batch: readonly Uint8Array[]): Uint8Array | Uint8ArrayList {
  const [frame] = batch;
  if (batch.length > 1 || frame === undefined || frame.byteLength < uncopiedBytes) return joinFrames(batch);
  return new Uint8ArrayList(frameHeader(frame.byteLength), frame);
}
