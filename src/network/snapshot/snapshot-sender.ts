import type { Stream } from '@libp2p/interface';
import {
  ProtocolError,
  reasonOf,
  SnapshotBrokenOffError,
  SnapshotRefusedError,
  SnapshotStalledError,
} from '../errors.ts';
import { FramedStream } from '../transport/framed-stream.ts';
import { SendWindow } from './send-window.ts';
import { decodeSnapshotAnswer, encodeSnapshotOffer } from './snapshot-codec.ts';
import type { SnapshotAnswer } from './snapshot-codec.ts';
import { networkLimits } from '../protocols.ts';
import type { SnapshotOffer, SnapshotProgress, SnapshotReader } from '../types.ts';

export interface OutgoingSnapshot {
  readonly offer: SnapshotOffer;
  readonly reader: SnapshotReader;
  /** The maximum number of unacknowledged bytes. The receiver acknowledges data once it has written it to disk. */
  readonly windowBytes: number;
  /** Aborts the transfer, which then rejects with the signal's reason. */
  readonly signal: AbortSignal;
  readonly onProgress: (progress: SnapshotProgress) => void;
  /** Called if the receiver violates the protocol. */
  readonly onBroken: (reason: string) => void;
}

/** How long the receiver may stay silent before we give up. It normally sends a keep-alive frame every second. */
const maxSilentSeconds = 5;
/** How long to wait without progress. Verifying a large file on a slow disk can take a while. */
const maxStuckSeconds = 120;
const endOfData = new Uint8Array(0);

/**
 * Sends one snapshot. Sends one chunk in each turn of the event loop, so that other work is not delayed. Resolves once the
 * receiver has verified the snapshot and made it durable. Throws like `Network.sendSnapshot`.
 */
export async function sendSnapshot(stream: Stream, sending: OutgoingSnapshot): Promise<void> {
  using sender = new SnapshotSender(stream, sending);
  await sender.run();
}

class SnapshotSender {
  readonly #sending: OutgoingSnapshot;
  readonly #frames: FramedStream;
  readonly #window: SendWindow;
  readonly #clock: NodeJS.Timeout;
  readonly #onAbort = (): void => this.#fail(this.#sending.signal.reason);
  #silentSeconds = 0;
  #stuckSeconds = 0;
  #accepted = false;
  #sentBytes = 0;
  #endSent = false;
  #writtenBytes = 0;
  #finished = false;
  #failure: Error | null = null;
  #wake = (): void => undefined;

  constructor(stream: Stream, sending: OutgoingSnapshot) {
    this.#sending = sending;
    this.#window = new SendWindow({
      maxBytes: sending.windowBytes,
      maxChunkBytes: networkLimits.snapshotFrameBytes,
    });
    this.#frames = new FramedStream(stream, {
      maxFrameBytes: networkLimits.snapshotFrameBytes,
      maxQueuedBytes: 2 * networkLimits.snapshotWindowBytes,
      onFrame: (bytes) => this.#onFrame(bytes),
      onBroken: sending.onBroken,
      onClosed: () => this.#fail(new SnapshotBrokenOffError('The connection was closed.')),
    });
    this.#clock = setInterval(() => this.#onSecond(), 1_000);
    sending.signal.addEventListener('abort', this.#onAbort);
    if (sending.signal.aborted) this.#onAbort();
  }

  async run(): Promise<void> {
    const { totalBytes } = this.#sending.offer;
    this.#send(encodeSnapshotOffer(this.#sending.offer));
    await this.#until(() => this.#accepted);
    while (this.#sentBytes < totalBytes) {
      await this.#until(() => this.#window.chunkBytes > 0);
      this.#sendData(await this.#read(Math.min(this.#window.chunkBytes, totalBytes - this.#sentBytes)));
      await nextTurn();
    }
    this.#send(endOfData);
    this.#endSent = true;
    await this.#until(() => this.#finished);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#clock);
    this.#sending.signal.removeEventListener('abort', this.#onAbort);
    this.#frames.close();
  }

  /** Stops waiting for the reader as soon as the transfer fails. */
  async #read(maxBytes: number): Promise<Uint8Array> {
    const reading: { bytes: Uint8Array | null } = { bytes: null };
    this.#sending.reader.read(this.#sentBytes, maxBytes).then(
      (bytes) => {
        reading.bytes = bytes;
        this.#wake();
      },
      (reason: unknown) => this.#fail(reason),
    );
    await this.#until(() => reading.bytes !== null);
    const length = reading.bytes?.byteLength ?? 0;
    if (reading.bytes === null || length === 0 || length > maxBytes) {
      throw new Error(`The snapshot reader returned ${length} bytes instead of 1 to ${maxBytes}.`);
    }
    return reading.bytes;
  }

  #sendData(bytes: Uint8Array): void {
    this.#send(bytes);
    this.#sentBytes += bytes.byteLength;
    this.#window.sent(this.#sentBytes, bytes.byteLength, performance.now());
  }

  #send(frame: Uint8Array): void {
    this.#throwIfFailed();
    if (!this.#frames.send(frame)) throw new SnapshotBrokenOffError('The connection is closed or full.');
  }

  #onFrame(bytes: Uint8Array): void {
    this.#silentSeconds = 0;
    if (bytes.byteLength === 0) return;
    this.#onAnswer(decodeSnapshotAnswer(bytes));
    this.#wake();
  }

  #onAnswer(answer: SnapshotAnswer): void {
    switch (answer.type) {
      case 'accepted':
        if (this.#accepted) throw new ProtocolError('the offer was accepted twice');
        if (answer.offset > this.#sending.offer.totalBytes)
          throw new ProtocolError('the accepted offset is after the end');
        this.#accepted = true;
        this.#sentBytes = answer.offset;
        this.#advance(answer.offset);
        break;
      case 'written':
        if (answer.offset < this.#writtenBytes || answer.offset > this.#sentBytes || !this.#accepted) {
          throw new ProtocolError('the written offset is out of range');
        }
        this.#window.written(answer.offset, performance.now());
        this.#advance(answer.offset);
        break;
      case 'finished':
        if (!this.#endSent) throw new ProtocolError('the receiver finished before the end');
        this.#finished = true;
        break;
      case 'refused':
        this.#fail(new SnapshotRefusedError(answer.reason));
        break;
      default:
        answer satisfies never;
    }
  }

  #advance(offset: number): void {
    this.#writtenBytes = offset;
    this.#stuckSeconds = 0;
    this.#sending.onProgress({ writtenBytes: offset, totalBytes: this.#sending.offer.totalBytes });
  }

  // Counts ticks rather than elapsed time, so that a laptop waking from sleep first reads the frames buffered in its
  // sockets.
  #onSecond(): void {
    this.#silentSeconds += 1;
    this.#stuckSeconds += 1;
    if (this.#silentSeconds > maxSilentSeconds) this.#fail(new SnapshotStalledError('The receiver is silent.'));
    if (this.#stuckSeconds > maxStuckSeconds) this.#fail(new SnapshotStalledError('The receiver makes no progress.'));
  }

  async #until(condition: () => boolean): Promise<void> {
    for (;;) {
      this.#throwIfFailed();
      if (condition()) return;
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }

  #throwIfFailed(): void {
    if (this.#failure !== null) throw this.#failure;
  }

  /** Keeps the first reason, because the stream also closes after most other failures. */
  #fail(reason: unknown): void {
    this.#failure ??= reason instanceof Error ? reason : new SnapshotBrokenOffError(reasonOf(reason));
    this.#wake();
  }
}

function nextTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
