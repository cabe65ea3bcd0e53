import { networkLimits } from '../../network/protocols.ts';

/** A request for a chunk that has not arrived yet. */
export interface OpenRequest {
  readonly bytes: number;
  /** The bytes that were in flight once it was sent, including its own. */
  readonly inFlightBytes: number;
  readonly sentAtMs: number;
}

const minBytes = 16 * 1024;
/** Each chunk costs CPU time, but with only a few large ones, the link would sit idle whenever one of them is late. */
const maxChunkBytes = 40 * 1024;
const minChunksInWindow = 3;
const maxBytes = maxChunkBytes * networkLimits.openImageRequests;
/** How much a download may add to the round-trip time, of which a commit on a follower takes two. */
const shortQueueMs = 10;
/** A slow or lossy link may queue for longer, because TCP repairs a loss quickly only if more packets follow. */
const smallWindow = { bytes: 128 * 1024, queueMs: 50 };
/** If even the smallest window queues for this long, the network is congested, and each chunk is followed by a pause. */
const longQueueMs = 200;
/** Requests are paced as if there were only this share of the queue, which leaves the window room to grow. */
const pacedShareOfQueue = 0.65;

/**
 * Limits the bytes of attachments that are requested but not yet received. Too few leave the link idle, and too many queue
 * ahead of keystrokes and heartbeats. As in TCP Vegas, the window follows the measured throughput multiplied by the
 * shortest round trip, plus a short queue.
 *
 * A large window is spread over the round trip. On a shared channel, requests would otherwise bunch up behind the
 * chunks, and leave a quarter of the link unused.
 */
export class RequestWindow {
  #bytes = minBytes;
  #inFlightBytes = 0;
  #inFlightCount = 0;
  #shortestTripMs = Infinity;
  #nextRequestAtMs = -Infinity;

  get isFull(): boolean {
    return this.#inFlightBytes >= this.#bytes || this.#inFlightCount >= networkLimits.openImageRequests;
  }

  /** The earliest time for the next request, once the window has room. */
  get nextRequestAtMs(): number {
    return this.#nextRequestAtMs;
  }

  get chunkBytes(): number {
    return Math.max(minBytes, Math.min(maxChunkBytes, Math.floor(this.#bytes / minChunksInWindow)));
  }

  /** Records a request. Pass the result to `close` when it is answered or has failed. */
  open(bytes: number, nowMs: number): OpenRequest {
    this.#inFlightBytes += bytes;
    this.#inFlightCount += 1;
    if (this.#bytes > smallWindow.bytes) {
      const gapMs = ((this.#shortestTripMs + pacedShareOfQueue * this.#queueMs) * bytes) / this.#bytes;
      // A request that is late by up to one gap does not delay the next one.
      this.#nextRequestAtMs = Math.max(this.#nextRequestAtMs + gapMs, nowMs);
    }
    return { bytes, inFlightBytes: this.#inFlightBytes, sentAtMs: nowMs };
  }

  close({ bytes }: OpenRequest): void {
    this.#inFlightBytes -= bytes;
    this.#inFlightCount -= 1;
  }

  /** Adapts the window to an answer. */
  measure({ bytes, inFlightBytes, sentAtMs }: OpenRequest, nowMs: number): void {
    const tripMs = Math.max(1, nowMs - sentAtMs);
    this.#shortestTripMs = Math.min(this.#shortestTripMs, tripMs);
    const fittingBytes = (queueMs: number): number => (inFlightBytes / tripMs) * (this.#shortestTripMs + queueMs);
    const wanted = Math.max(
      fittingBytes(this.#queueMs),
      Math.min(smallWindow.bytes, fittingBytes(smallWindow.queueMs)),
    );
    // Each chunk has its share of the window as a vote, and the window at most doubles in a round trip.
    const step = Math.min(bytes, ((wanted - this.#bytes) * bytes) / this.#bytes);
    this.#bytes = Math.max(minBytes, Math.min(maxBytes, this.#bytes + step));
    const delayMs = tripMs - this.#shortestTripMs;
    if (delayMs > longQueueMs && inFlightBytes <= minBytes) this.#nextRequestAtMs = nowMs + delayMs;
  }

  /** Longer over a long distance, where the window would otherwise grow too slowly. */
  get #queueMs(): number {
    return Math.max(shortQueueMs, this.#shortestTripMs / 2);
  }
}
