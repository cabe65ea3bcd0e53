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
 * Exchanges a few frames over a public protocol's stream. The two sides take turns, so a second unread frame is a
 * protocol violation.
 */
export class FrameConversation {
  readonly #stream: Stream;
  readonly #decoder: FrameDecoder;
  #unread: Uint8Array | null = null;
  #waiting: WaitingReader | null = null;
  #ended: ProtocolError | StreamLostError | null = null;
  #onEnd: (() => void) | null = null;

  /** Construct this before the stream emits another event, or that event will be missed. */
  constructor(stream: Stream, maxFrameBytes: number) {
    this.#stream = stream;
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

  /** Reads the next frame. Throws like `readFrame` in framing.ts. */
  next(signal: AbortSignal): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      const abort = (): void => {
        this.#waiting = null;
        reject(new StreamLostError('no answer in time'));
      };
      const settled = (): void => signal.removeEventListener('abort', abort);
      if (this.#unread !== null) {
        resolve(this.#unread);
        this.#unread = null;
      } else if (this.#ended !== null) reject(this.#ended);
      else if (signal.aborted) abort();
      else {
        signal.addEventListener('abort', abort);
        this.#waiting = {
          resolve: (frame) => {
            settled();
            resolve(frame);
          },
          reject: (error) => {
            settled();
            reject(error);
          },
        };
      }
    });
  }

  /** Declares that no more frames are expected. Calls `onEnd` when the peer closes the stream or sends one anyway. */
  expectEnd(onEnd: () => void): void {
    if (this.#ended !== null || this.#unread !== null) onEnd();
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
    if (this.#onEnd !== null || this.#unread !== null) throw new ProtocolError('a frame came out of turn');
    const waiting = this.#waiting;
    this.#waiting = null;
    if (waiting === null) this.#unread = frame;
    else waiting.resolve(frame);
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
    this.#waiting?.reject(error);
    this.#waiting = null;
    this.#onEnd?.();
  }
}
