import type { Stream } from '@libp2p/interface';
import type { Uint8ArrayList } from 'uint8arraylist';
import { ProtocolError, reasonOf, StreamLostError } from '../errors.ts';
import { FrameDecoder, writeFrame } from './framing.ts';
import { recordRead } from './stream-activity.ts';

interface WaitingReader {
  readonly resolve: (frame: Uint8Array) => void;
  readonly reject: (error: ProtocolError | StreamLostError) => void;
}

/**
 * Exchanges frames over a stream on which the two sides take turns. A peer that sends more than `maxUnread` frames ahead
 * violates the protocol.
 */
export class FrameConversation {
  readonly #stream: Stream;
  readonly #decoder: FrameDecoder;
  readonly #maxUnread: number;
  readonly #unread: Uint8Array[] = [];
  /** In the order of their calls to `next`. */
  readonly #waiting = new Set<WaitingReader>();
  #ended: ProtocolError | StreamLostError | null = null;
  #onEnd: (() => void) | null = null;

  /** Construct this before the stream emits another event, or that event will be missed. */
  constructor(stream: Stream, maxFrameBytes: number, maxUnread = 1) {
    this.#stream = stream;
    this.#maxUnread = maxUnread;
    this.#decoder = new FrameDecoder(maxFrameBytes);
    stream.addEventListener('message', ({ data }) => this.#onMessage(data));
    stream.addEventListener('close', () => this.#lost());
    stream.addEventListener('remoteCloseWrite', () => {
      // Data that was sent before the end may still be in the buffer.
      if (stream.readBufferLength === 0) this.#finished();
    });
    if (stream.status !== 'open' && stream.status !== 'closing' && stream.readBufferLength === 0) this.#lost();
  }

  /** Throws if the stream is closed. */
  send(frame: Uint8Array): void {
    writeFrame(this.#stream, frame);
  }

  /** Reads the next frame. Concurrent calls get their frames in order. Throws like `readFrame` in framing.ts. */
  next(signal: AbortSignal): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      const abort = (): void => reader.reject(new StreamLostError('no answer in time'));
      const stopWaiting = (): void => {
        signal.removeEventListener('abort', abort);
        this.#waiting.delete(reader);
      };
      const reader: WaitingReader = {
        resolve: (frame) => {
          stopWaiting();
          resolve(frame);
        },
        reject: (error) => {
          stopWaiting();
          reject(error);
        },
      };
      const unread = this.#unread.shift();
      if (unread !== undefined) resolve(unread);
      else if (this.#ended !== null) reject(this.#ended);
      else if (signal.aborted) abort();
      else {
        signal.addEventListener('abort', abort);
        this.#waiting.add(reader);
      }
    });
  }

  /** Declares that no more frames are expected. Calls `onEnd` when the peer closes the stream or sends one anyway. */
  expectEnd(onEnd: () => void): void {
    if (this.#ended !== null || this.#unread.length > 0) onEnd();
    else this.#onEnd = onEnd;
  }

  #onMessage(data: Uint8Array | Uint8ArrayList): void {
    recordRead(this.#stream);
    if (this.#ended !== null) return;
    // An error thrown in a listener would be uncaught.
    try {
      for (const frame of this.#decoder.push(data)) this.#take(frame);
    } catch (error) {
      this.#end(new ProtocolError(reasonOf(error)));
    }
  }

  #take(frame: Uint8Array): void {
    if (this.#onEnd !== null || this.#unread.length >= this.#maxUnread)
      throw new ProtocolError('a frame came out of turn');
    const [reader] = this.#waiting;
    if (reader === undefined) this.#unread.push(frame);
    else reader.resolve(frame);
  }

  #finished(): void {
    this.#end(
      new ProtocolError(this.#decoder.unfinished ? 'a frame was cut short' : 'the stream ended without a frame'),
    );
  }

  #lost(): void {
    this.#end(new StreamLostError('the stream was closed'));
  }

  #end(error: ProtocolError | StreamLostError): void {
    if (this.#ended !== null) return;
    this.#ended = error;
    for (const reader of this.#waiting) reader.reject(error);
    this.#onEnd?.();
  }
}
