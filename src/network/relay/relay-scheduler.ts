import type { Stream } from '@libp2p/interface';
import { Uint8ArrayList } from 'uint8arraylist';
import { networkLimits } from '../protocols.ts';

/** A stream sends at most this much before the next one has its turn. */
export const maxBytesPerTurn = 16 * 1024;
/** The minimum amount of data that is worth requesting an acknowledgement for. */
const receiptBytes = networkLimits.relayWindowBytes / 4;

type LaneStream = Pick<Stream, 'send' | 'abort'>;

interface WaitingBytes {
  readonly bytes: Uint8ArrayList;
  onSent?: (() => void) | undefined;
}

/**
 * Schedules all the relayed traffic on one connection. The connection also carries a raft stream, whose heartbeats must
 * not queue behind other people's files. So only a small window of relayed data is in flight, and the rest is buffered
 * here.
 *
 * Streams are served round-robin, so a relayed heartbeat does not wait for a relayed file either.
 */
export class RelayScheduler {
  readonly #receipt: () => Promise<unknown>;
  /** The queued data per stream, in round-robin order. Empty unless the window is full. */
  readonly #waiting = new Map<LaneStream, WaitingBytes>();
  #unreadBytes = 0;
  #awaitsReceipt = false;

  /** @param receipt resolves when the peer has read everything that was sent before the call */
  constructor(receipt: () => Promise<unknown>) {
    this.#receipt = receipt;
  }

  /** Returns false if some of the data had to be queued, in which case `onSent` is called once it has all been sent. */
  send(stream: LaneStream, data: Uint8Array | Uint8ArrayList, onSent?: () => void): boolean {
    const waiting = this.#waiting.getOrInsertComputed(stream, () => ({ bytes: new Uint8ArrayList() }));
    waiting.bytes.append(data);
    this.#takeTurns();
    if (!this.#waiting.has(stream)) return true;
    waiting.onSent = onSent;
    this.#limitWaitingBytes();
    return false;
  }

  #takeTurns(): void {
    // Streams with data left are moved to the end of the map, so this loop reaches them again.
    for (const [stream, waiting] of this.#waiting) {
      if (this.#unreadBytes >= networkLimits.relayWindowBytes) break;
      const piece = waiting.bytes.sublist(0, Math.min(maxBytesPerTurn, waiting.bytes.byteLength));
      waiting.bytes.consume(piece.byteLength);
      this.#waiting.delete(stream);
      if (!this.#write(stream, piece)) continue;
      if (waiting.bytes.byteLength > 0) this.#waiting.set(stream, waiting);
      else waiting.onSent?.();
    }
    if (this.#unreadBytes >= receiptBytes && !this.#awaitsReceipt) void this.#awaitReceipt();
  }

  /** Returns false if the stream is closed. */
  #write(stream: LaneStream, piece: Uint8ArrayList): boolean {
    const { byteLength } = piece;
    try {
      stream.send(piece);
    } catch {
      return false;
    }
    this.#unreadBytes += byteLength;
    return true;
  }

  async #awaitReceipt(): Promise<void> {
    const sentBytes = this.#unreadBytes;
    this.#awaitsReceipt = true;
    try {
      await this.#receipt();
    } catch {
      return; // the connection is closed
    }
    this.#awaitsReceipt = false;
    this.#unreadBytes -= sentBytes;
    this.#takeTurns();
  }

  /**
   * Aborts the stream with the largest backlog if the queue overflows. Flow control keeps honest senders far below the
   * limit.
   */
  #limitWaitingBytes(): void {
    const sizes = [...this.#waiting].map(([stream, { bytes }]) => ({ stream, size: bytes.byteLength }));
    if (sizes.reduce((sum, { size }) => sum + size, 0) <= networkLimits.sendQueueBytes) return;
    const { stream } = sizes.reduce((largest, each) => (each.size > largest.size ? each : largest));
    this.#waiting.delete(stream);
    stream.abort(new Error('too many relayed bytes are waiting'));
  }
}
