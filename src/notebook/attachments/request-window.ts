import { networkLimits } from '../../network/protocols.ts';

/** A request for a chunk that has not arrived yet. */
export interface OpenRequest {
  readonly bytes: number;
  /** The bytes that were in flight once it was sent, including its own. */
  readonly inFlightBytes: number;
  readonly sentAtMs: number;
}

const minBytes = 16 * 1024;
const maxBytes = 1024 * 1024;
/** Each chunk costs CPU time, but with only a few large ones, the link would sit idle whenever one of them is late. */
const maxChunkBytes = maxBytes / networkLimits.openImageRequests;
const minChunksInWindow = 3;
/**
 * How much a download may add to the round-trip time, of which a commit on a follower takes two. Over a longer distance,
 * it may add half, or the window would grow too slowly.
 */
const queueMs = 10;
/** A slow or lossy link may queue for longer, because TCP repairs a loss quickly only if more packets follow. */
const smallWindow = { bytes: 128 * 1024, queueMs: 50 };
/** If even the smallest window queues for this long, the network is congested, and each chunk is followed by a pause. */
const longQueueMs = 200;

/**
 * Limits the bytes of attachments that are requested but not yet received. Too few leave the link idle, and too many queue
 * ahead of keystrokes and heartbeats. As in TCP Vegas, the window follows the measured throughput multiplied by the
 * shortest round trip, plus a short queue.
 */
export class RequestWindow {
  #bytes = minBytes;
  #inFlightBytes = 0;
  #inFlightCount = 0;
  #shortestTripMs = Infinity;

  get isFull(): boolean {
    return this.#inFlightBytes >= this.#bytes || this.#inFlightCount >= networkLimits.openImageRequests;
  }

  get chunkBytes(): number {
    return Math.max(minBytes, Math.min(maxChunkBytes, Math.floor(this.#bytes / minChunksInWindow)));
  }

  /** Records a request. Pass the result to `close` when it is answered or has failed. */
  open(bytes: number, nowMs: number): OpenRequest {
    this.#inFlightBytes += bytes;
    this.#inFlightCount += 1;
    return { bytes, inFlightBytes: this.#inFlightBytes, sentAtMs: nowMs };
  }

  close({ bytes }: OpenRequest): void {
    this.#inFlightBytes -= bytes;
    this.#inFlightCount -= 1;
  }

  /** Adapts the window to an answer. Returns how long to pause before the next request. */
  measure({ bytes, inFlightBytes, sentAtMs }: OpenRequest, nowMs: number): number {
    const tripMs = Math.max(1, nowMs - sentAtMs);
    this.#shortestTripMs = Math.min(this.#shortestTripMs, tripMs);
    const fittingBytes = (extraMs: number): number => (inFlightBytes / tripMs) * (this.#shortestTripMs + extraMs);
    const wanted = Math.max(fittingBytes(Math.max(queueMs, this.#shortestTripMs / 2)), Math.min(smallWindow.bytes, fittingBytes(smallWindow.queueMs)));
    // Each chunk has its share of the window as a vote, so the window at most doubles in a round trip.
    const step = Math.min(bytes, ((wanted - this.#bytes) * bytes) / this.#bytes);
    this.#bytes = Math.max(minBytes, Math.min(maxBytes, this.#bytes + step));
    const delayMs = tripMs - this.#shortestTripMs;
    return delayMs > longQueueMs && inFlightBytes <= minBytes ? delayMs : 0;
  }
}
