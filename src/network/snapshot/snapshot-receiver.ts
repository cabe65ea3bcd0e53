import type { Stream } from '@libp2p/interface';
import { ProtocolError, reasonOf } from '../errors.ts';
import { FramedStream } from '../transport/framed-stream.ts';
import { decodeSnapshotOffer, encodeSnapshotAnswer } from './snapshot-codec.ts';
import type { SnapshotAnswer } from './snapshot-codec.ts';
import { networkLimits } from '../protocols.ts';
import type { SnapshotOffer, SnapshotReception, SnapshotWriter } from '../types.ts';

export interface SnapshotReceiverListener {
  onOffer(offer: SnapshotOffer): Promise<SnapshotReception>;
  /** Called if the sender violates the protocol. */
  onBroken(reason: string): void;
}

/** How long to wait for a frame when it is the sender's turn. */
const maxSilentSeconds = 15;
/** Time for the sender to close the stream after our last frame. */
const closeTimeoutMs = 5_000;
const keepAliveFrame = new Uint8Array(0);

type State =
  | { readonly type: 'awaiting-offer' }
  | { readonly type: 'answering' }
  | { readonly type: 'receiving'; readonly offer: SnapshotOffer }
  | { readonly type: 'finishing' }
  /** The last frame was sent, or the stream is closed. */
  | { readonly type: 'ended' };

/**
 * Receives one snapshot: answers the offer, writes the data, and acknowledges each chunk once it is written. It never
 * buffers more than one window of data.
 */
export class SnapshotReceiver {
  readonly #listener: SnapshotReceiverListener;
  readonly #frames: FramedStream;
  readonly #clock: NodeJS.Timeout;
  readonly #closed: Promise<void>;
  readonly #done: Promise<void>;
  #resolveClosed = (): void => undefined;
  #state: State = { type: 'awaiting-offer' };
  #offer: SnapshotOffer | null = null;
  /** Chunks waiting to be written. */
  #queue: Uint8Array[] = [];
  #queuedBytes = 0;
  #receivedBytes = 0;
  #silentSeconds = 0;
  #endReason: string | null = null;
  #wake = (): void => undefined;

  constructor(stream: Stream, listener: SnapshotReceiverListener) {
    this.#listener = listener;
    this.#closed = new Promise((resolve) => (this.#resolveClosed = resolve));
    this.#frames = new FramedStream(stream, {
      maxFrameBytes: networkLimits.snapshotFrameBytes,
      maxQueuedBytes: networkLimits.snapshotWindowBytes,
      onFrame: (bytes) => this.#onFrame(bytes),
      onBroken: (reason) => {
        this.#end(`The sender broke the protocol: ${reason}.`);
        listener.onBroken(reason);
      },
      onClosed: () => {
        this.#end('The connection was closed.');
        this.#resolveClosed();
      },
    });
    this.#clock = setInterval(() => this.#onSecond(), 1_000);
    this.#done = this.#run();
  }

  /** Resolves once the writer has finished or aborted and the stream is closed. Never rejects. */
  get done(): Promise<void> {
    return this.#done;
  }

  end(reason: string): void {
    this.#end(reason);
    this.#frames.close();
  }

  async #run(): Promise<void> {
    try {
      this.#send(await this.#receive());
      await this.#untilClosed();
    } finally {
      this.#state = { type: 'ended' };
      clearInterval(this.#clock);
      this.#frames.close();
    }
  }

  /** Returns the last frame to send. */
  async #receive(): Promise<SnapshotAnswer> {
    try {
      await this.#until(() => this.#offer !== null);
      const offer = this.#offer;
      if (offer === null) throw new Error('no offer');
      const reception = await this.#listener.onOffer(offer);
      if (reception.type === 'refused') return reception;
      return await this.#store(reception.sink, offer);
    } catch (error) {
      return { type: 'refused', reason: reasonOf(error) };
    }
  }

  async #store(sink: SnapshotWriter, offer: SnapshotOffer): Promise<SnapshotAnswer> {
    try {
      this.#throwIfEnded();
      if (sink.startOffset > offer.totalBytes) throw new Error('the stored part is larger than the offered snapshot');
      this.#receivedBytes = sink.startOffset;
      this.#state = { type: 'receiving', offer };
      this.#send({ type: 'accepted', offset: sink.startOffset });
      await this.#write(sink);
    } catch (error) {
      await sink.abort(reasonOf(error));
      throw error;
    }
    await sink.finish();
    return { type: 'finished' };
  }

  async #write(sink: SnapshotWriter): Promise<void> {
    for (let offset = sink.startOffset; ;) {
      await this.#until(() => this.#queue.length > 0 || this.#state.type === 'finishing');
      const [bytes] = this.#queue;
      if (bytes === undefined) return;
      await sink.write(bytes);
      this.#queue.shift();
      this.#queuedBytes -= bytes.byteLength;
      offset += bytes.byteLength;
      this.#send({ type: 'written', offset });
    }
  }

  /** Handles an incoming frame. Throwing resets the stream and shows the user a notice. */
  #onFrame(bytes: Uint8Array): void {
    this.#silentSeconds = 0;
    switch (this.#state.type) {
      case 'awaiting-offer':
        this.#offer = decodeSnapshotOffer(bytes);
        this.#state = { type: 'answering' };
        break;
      case 'answering':
        throw new ProtocolError('data came before our answer');
      case 'receiving':
        this.#onData(bytes, this.#state.offer.totalBytes);
        break;
      case 'finishing':
        throw new ProtocolError('a frame came after the end');
      case 'ended':
        // Ignore data that was already in flight when we refused.
        return;
      default:
        this.#state satisfies never;
    }
    this.#wake();
  }

  #onData(bytes: Uint8Array, totalBytes: number): void {
    if (bytes.byteLength === 0) {
      if (this.#receivedBytes !== totalBytes) throw new ProtocolError('the end came too early');
      this.#state = { type: 'finishing' };
      return;
    }
    this.#receivedBytes += bytes.byteLength;
    this.#queuedBytes += bytes.byteLength;
    if (this.#receivedBytes > totalBytes) throw new ProtocolError('more data than was offered');
    if (this.#queuedBytes > networkLimits.snapshotWindowBytes)
      throw new ProtocolError('more data than the window allows');
    this.#queue.push(bytes);
  }

  #send(answer: SnapshotAnswer): void {
    this.#frames.send(encodeSnapshotAnswer(answer));
  }

  /** Waits for the sender to close the stream. A reset could overtake our last frame. */
  async #untilClosed(): Promise<void> {
    this.#state = { type: 'ended' };
    this.#queue = [];
    const timer = setTimeout(() => this.#frames.close(), closeTimeoutMs);
    await this.#closed;
    clearTimeout(timer);
  }

  // Counts ticks rather than elapsed time, so that a laptop waking from sleep first reads the frames buffered in its
  // sockets.
  #onSecond(): void {
    this.#frames.send(keepAliveFrame);
    const isSendersTurn =
      this.#state.type === 'awaiting-offer' || (this.#state.type === 'receiving' && this.#queue.length === 0);
    this.#silentSeconds = isSendersTurn ? this.#silentSeconds + 1 : 0;
    if (this.#silentSeconds > maxSilentSeconds) this.end('The sender is silent.');
  }

  async #until(condition: () => boolean): Promise<void> {
    for (;;) {
      this.#throwIfEnded();
      if (condition()) return;
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }

  #throwIfEnded(): void {
    if (this.#endReason !== null) throw new Error(this.#endReason);
  }

  #end(reason: string): void {
    this.#endReason ??= reason;
    this.#wake();
  }
}
