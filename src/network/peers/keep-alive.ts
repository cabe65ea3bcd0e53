import { smallClusterSize } from '../../raft/small-cluster.ts';
import type { FramedStream } from '../transport/framed-stream.ts';

interface SilenceListener {
  /** The stream may be cut. Repeats every second, until `onAnswered` or `onDead`. */
  onOverdue(): void;
  /** The stream was overdue, and works again. */
  onAnswered(): void;
  onDead(): void;
  /** Returns the last time at which the connection brought bytes for any of its streams. */
  lastReadMs?(): number;
}

const keepAliveMs = 1_000;
/** A stream is dead after this number of keep-alive intervals without a byte. */
const maxSilentIntervals = 5;
/** The same for a resting stream, which has longer intervals. */
const maxRestingIntervals = 3;
/** A peer that does not rest sends something within this number of intervals. */
const usualSilentIntervals = 2;
export const usualSilenceMs = usualSilentIntervals * keepAliveMs;
/** A stream is busy when two frames follow each other within this time. */
const busyGapMs = 1_000;
/** A stream that was not busy for this time rests. */
const restAfterMs = 30_000;
const restingKeepAliveMs = 5_000;

/** A small cluster has at most this number of links on each laptop. */
export const fewLinks = smallClusterSize - 1;
/** Replaces `restAfterMs` among many links. */
const earlyRestAfterMs = 3_000;

export const keepAliveFrame = new Uint8Array(0);
const restingFrame = Uint8Array.of(1);

/**
 * Notices that one raft stream is cut. Otherwise, only the TCP timeout would reveal a peer that lost power.
 *
 * - **Keep-alive.** A quiet stream carries an empty frame every second. It is overdue after 2 s of silence, and dead after 5 s.
 * - **Resting.** To save batteries, a stream with little traffic sends keep-alive frames every 5 s. A frame of one byte
 *   announces the longer interval, and an empty frame ends it. The peer answers the end of a rest immediately, so a member
 *   can quickly test a resting stream.
 * - **Many links.** The streams of a large cluster rest sooner and longer, so that a laptop sends as few keep-alive frames as in
 *   a cluster of nine. They never become overdue, because the searches of a whole class would delay the next leader.
 */
export class KeepAlive {
  readonly #frames: Pick<FramedStream, 'send'>;
  readonly #linkCount: () => number;
  readonly #listener: SilenceListener;
  #timer: NodeJS.Timeout;
  #sentSinceTick = false;
  #sentAtMs = -Infinity;
  #busyAtMs = performance.now();
  #isResting = false;
  #isPeerResting = false;
  #silentTicks = 0;
  /** The next byte from the peer resets these three. */
  #awaitsAnswer = false;
  #isOverdue = false;
  #isSuspect = false;

  constructor(frames: Pick<FramedStream, 'send'>, linkCount: () => number, listener: SilenceListener) {
    this.#frames = frames;
    this.#linkCount = linkCount;
    this.#listener = listener;
    this.#timer = this.#nextTick();
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  /** Call this before each frame with a message. */
  sending(): void {
    const nowMs = performance.now();
    if (nowMs - this.#sentAtMs < busyGapMs) {
      this.#busyAtMs = nowMs;
      this.#endRest();
    }
    this.#sentAtMs = nowMs;
    this.#sentSinceTick = true;
  }

  /** Bytes have arrived. A part of a frame counts too, because a large frame takes seconds on a slow link. */
  heard(): void {
    if (this.#isOverdue) this.#listener.onAnswered();
    this.#silentTicks = 0;
    this.#awaitsAnswer = false;
    this.#isOverdue = false;
    this.#isSuspect = false;
  }

  /** Returns false if the frame is a message. */
  take(frame: Uint8Array): boolean {
    if (frame.byteLength > restingFrame.byteLength) return false;
    const hasEndedRest = this.#isPeerResting && frame.byteLength === 0;
    this.#isPeerResting = frame.byteLength > 0;
    if (hasEndedRest) this.#endRest();
    return true;
  }

  /** Ends the rest of both sides, so that a cut is noticed as soon as on a busy stream. */
  wake(): void {
    // The peer answers the end of a rest, even of such a short one.
    if (this.#isPeerResting && !this.#isResting) this.#beginRest();
    this.#endRest();
  }

  /** The stream is probably dead. It ends after the usual silence. */
  suspect(): void {
    this.#isSuspect = true;
    this.#awaitsAnswer = true;
    this.wake();
  }

  #beginRest(): void {
    this.#isResting = true;
    this.#silentTicks = 0;
    this.#frames.send(restingFrame);
  }

  /** The peer ends its rest too. The next rest waits for its answer. */
  #endRest(): void {
    if (!this.#isResting) return;
    this.#isResting = false;
    this.#isPeerResting = false;
    this.#awaitsAnswer = true;
    this.#silentTicks = 0;
    this.#frames.send(keepAliveFrame);
    clearTimeout(this.#timer);
    this.#timer = this.#nextTick();
  }

  // Counts intervals, not time. A laptop that wakes up must first read the frames that wait in its sockets.
  #onTick(): void {
    this.#timer = this.#nextTick();
    if (this.#silentTicks > 0 && this.#isConnectionMoving) this.heard();
    this.#silentTicks += 1;
    if (this.#silentTicks > this.#maxSilentTicks) return this.#listener.onDead();
    if (this.#isLate && this.#linkCount() <= fewLinks) {
      this.#isOverdue = true;
      this.#listener.onOverdue();
    }
    if (!this.#isResting && this.#mayRest) this.#beginRest();
    else if (!this.#sentSinceTick) this.#frames.send(this.#isResting ? restingFrame : keepAliveFrame);
    this.#sentSinceTick = false;
  }

  /** The frames of this stream may stand in a queue behind a file or a snapshot. */
  get #isConnectionMoving(): boolean {
    return performance.now() - (this.#listener.lastReadMs?.() ?? -Infinity) < keepAliveMs;
  }

  get #maxSilentTicks(): number {
    if (this.#isResting) return maxRestingIntervals;
    if (this.#isSuspect) return usualSilentIntervals;
    return maxSilentIntervals + (this.#isPeerResting ? (2 * this.#restingMs) / keepAliveMs : 0);
  }

  get #isLate(): boolean {
    return !this.#isResting && !this.#isPeerResting && this.#silentTicks > usualSilentIntervals;
  }

  get #mayRest(): boolean {
    const calmMs = this.#linkCount() > fewLinks ? earlyRestAfterMs : restAfterMs;
    return !this.#awaitsAnswer && !this.#isLate && performance.now() - this.#busyAtMs >= calmMs;
  }

  get #restingMs(): number {
    return restingKeepAliveMs * Math.max(1, this.#linkCount() / fewLinks);
  }

  #nextTick(): NodeJS.Timeout {
    return setTimeout(() => this.#onTick(), this.#isResting ? this.#restingMs : keepAliveMs);
  }
}
