/**
 * Framing for libp2p streams: a four-byte big-endian length, followed by the content. An oversized length is rejected
 * before the content is read, which catches garbage early and bounds memory use.
 */
import type { Stream } from '@libp2p/interface';
import { Uint8ArrayList } from 'uint8arraylist';
import { ProtocolError, reasonOf, StreamLostError } from '../errors.ts';

const headerBytes = 4;

export class FrameDecoder {
  readonly #maxFrameBytes: number;
  readonly #buffer = new Uint8ArrayList();

  constructor(maxFrameBytes: number) {
    this.#maxFrameBytes = maxFrameBytes;
  }

  /** Yields the frames that `chunk` completes. Copies only frames that arrived in several pieces. Throws ProtocolError. */
  *push(chunk: Uint8Array | Uint8ArrayList): Generator<Uint8Array> {
    this.#buffer.append(chunk);
    while (this.#buffer.byteLength >= headerBytes) {
      const length = this.#buffer.getUint32(0);
      if (length > this.#maxFrameBytes) {
        throw new ProtocolError(`a frame of ${length} bytes, above the limit of ${this.#maxFrameBytes}`);
      }
      if (this.#buffer.byteLength < headerBytes + length) return;
      const frame = this.#buffer.subarray(headerBytes, headerBytes + length);
      this.#buffer.consume(headerBytes + length);
      yield frame;
    }
  }

  /** True while only a part of a frame has arrived. */
  get unfinished(): boolean {
    return this.#buffer.byteLength > 0;
  }
}

export function frameHeader(length: number): Uint8Array {
  const header = new Uint8Array(headerBytes);
  new DataView(header.buffer).setUint32(0, length);
  return header;
}

/** Concatenates `frames` into one buffer, each preceded by its header. */
export function joinFrames(frames: readonly Uint8Array[]): Uint8Array {
  let size = 0;
  for (const frame of frames) size += headerBytes + frame.byteLength;
  const joined = Buffer.allocUnsafe(size);
  let at = 0;
  for (const frame of frames) {
    joined.writeUInt32BE(frame.byteLength, at);
    joined.set(frame, at + headerBytes);
    at += headerBytes + frame.byteLength;
  }
  return joined;
}

/**
 * Reads one frame from a stream of a public protocol. Call this before the stream's next event.
 *
 * @throws ProtocolError if the peer ends the stream or breaks the protocol
 * @throws StreamLostError if the stream is reset, the connection breaks, or `signal` aborts
 */
export function readFrame(stream: Stream, maxFrameBytes: number, signal: AbortSignal): Promise<Uint8Array> {
  return new Promise((resolve, reject) => {
    const decoder = new FrameDecoder(maxFrameBytes);
    const finish = (settle: () => void): void => {
      stream.removeEventListener('message', onMessage);
      stream.removeEventListener('close', onClose);
      stream.removeEventListener('remoteCloseWrite', onEnd);
      signal.removeEventListener('abort', onAbort);
      settle();
    };
    const fail = (message: string): void => finish(() => reject(new ProtocolError(message)));
    const lose = (message: string): void => finish(() => reject(new StreamLostError(message)));
    const onMessage = ({ data }: { readonly data: Uint8Array | Uint8ArrayList }): void => {
      // An error thrown in a listener would be uncaught.
      try {
        for (const frame of decoder.push(data)) return finish(() => resolve(frame));
      } catch (error) {
        fail(reasonOf(error));
      }
    };
    const onEnd = (): void => {
      // Data that was sent before the end may still be in the buffer.
      if (stream.readBufferLength === 0)
        fail(decoder.unfinished ? 'a frame was cut short' : 'the stream ended without a frame');
    };
    const onClose = (): void => lose('the stream was closed');
    const onAbort = (): void => lose('no answer in time');
    stream.addEventListener('message', onMessage);
    stream.addEventListener('remoteCloseWrite', onEnd);
    stream.addEventListener('close', onClose);
    signal.addEventListener('abort', onAbort);
    if (signal.aborted) onAbort();
    else if (stream.status !== 'open' && stream.status !== 'closing' && stream.readBufferLength === 0) onClose();
  });
}

/** Sends one frame without copying it. The protocols that use this limit what is in flight, so flow control is not needed. */
export function writeFrame(stream: Stream, frame: Uint8Array): void {
  stream.send(new Uint8ArrayList(frameHeader(frame.byteLength), frame));
}

/** Sends one frame and returns the reply. Throws like `readFrame`, and if the stream cannot send any more. */
export async function exchangeFrames(
  stream: Stream,
  request: Uint8Array,
  maxFrameBytes: number,
  signal: AbortSignal,
): Promise<Uint8Array> {
  const reply = readFrame(stream, maxFrameBytes, signal);
  // If `writeFrame` throws, nobody awaits the reply, and its rejection would be unhandled.
  reply.catch(() => undefined);
  writeFrame(stream, request);
  return await reply;
}

/** Like `exchangeFrames`, and closes the stream. */
export async function exchangeLastFrames(
  stream: Stream,
  request: Uint8Array,
  maxFrameBytes: number,
  signal: AbortSignal,
): Promise<Uint8Array> {
  try {
    const reply = exchangeFrames(stream, request, maxFrameBytes, signal);
    const [frame] = await Promise.all([reply, stream.close({ signal })]);
    return frame;
  } catch (error) {
    stream.abort(new Error(reasonOf(error)));
    throw error;
  }
}

/**
 * Closes a stream after the last frame was sent, and waits until the peer has closed it too. A reset any earlier could
 * discard the last frame. Rejects if our side cannot be closed in time.
 */
export async function closeAfterLastFrame(stream: Stream, timeoutMs: number): Promise<void> {
  await stream.close({ signal: AbortSignal.timeout(timeoutMs) });
  if (stream.status !== 'open' && stream.status !== 'closing') return;
  await new Promise<void>((resolve) => {
    const timer = setTimeout(resolve, timeoutMs);
    stream.addEventListener('close', () => {
      clearTimeout(timer);
      resolve();
    });
  });
}
