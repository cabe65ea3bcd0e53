import { smallClusterSize } from '../../raft/small-cluster.ts';
import { untilNextBeatMs } from '../shared/beat.ts';
import type { FramedStream } from '../transport/framed-stream.ts';

interface SilenceListener {
  /** The stream may be broken. Called every second until `onAnswered` or `onDead`. */
  onOverdue(): void;
  /** An overdue stream has recovered. */
  onAnswered(): void;
  onDead(): void;
  /** Returns when the connection last received data on any of its streams. */
  lastReadMs?(): number;
}

const keepAliveMs = 1_000;
/** A stream is dead after this many keep-alive intervals without data. */
const maxSilentIntervals = 5;
/** The same limit for a resting (idle) stream, whose intervals are longer. */
const maxRestingIntervals = 3;
/** A peer that isn't resting sends something within this many intervals. */
const usualSilentIntervals = 2;
export const defaultSilenceMs = usualSilentIntervals * keepAliveMs;
/** A stream is busy when two frames follow each other within this time. */
const busyGapMs = 1_000;
/** A stream starts resting once it hasn't been busy for this long. */
const restAfterMs = 30_000;
const restingKeepAliveMs = 5_000;

/** The maximum number of links per laptop in a small cluster. */
export const smallClusterMaxLinks = smallClusterSize - 1;
/** Replaces `restAfterMs` in a large cluster. */
const earlyRestAfterMs = 3_000;

export const keepAliveFrame = new Uint8Array(0);
const restingFrame = Uint8Array.of(1);

/**
 * The failure detector for one raft stream. Without it, only the TCP timeout would reveal that a peer has lost power.
 *
 * - **Keep-alive.** A quiet stream sends an empty frame every second. It is overdue after 2 s of silence, and dead
 *   after 5 s.
 * - **Resting.** To save battery, a mostly idle stream sends keep-alives only every 5 s. A one-byte frame announces the
 *   longer interval, and an empty frame wakes the stream again. The peer acknowledges a wake-up immediately, so a
 *   resting stream can be probed quickly.
 * - **Many links.** In a large cluster, streams rest sooner and for longer, so that a laptop sends no more keep-alives
 *   than in a cluster of nine. They never become overdue, because a whole class searching for relays would delay the
 *   next election.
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
  /** These three fields are reset whenever data arrives from the peer. */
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

  /** Call this before sending each message frame. */
  sending(): void {
    const nowMs = performance.now();
    if (nowMs - this.#sentAtMs < busyGapMs) {
      this.#busyAtMs = nowMs;
      this.#endRest();
    }
    this.#sentAtMs = nowMs;
    this.#sentSinceTick = true;
  }

  /** Call this when data arrives. Partial frames count, because a large frame can take seconds on a slow link. */
  heard(): void {
    if (this.#isOverdue) this.#listener.onAnswered();
    this.#silentTicks = 0;
    this.#awaitsAnswer = false;
    this.#isOverdue = false;
    this.#isSuspect = false;
  }

  /** Handles a keep-alive frame. Returns false for an ordinary message, which the caller must handle. */
  take(frame: Uint8Array): boolean {
    if (frame.byteLength > restingFrame.byteLength) return false;
    const hasEndedRest = this.#isPeerResting && frame.byteLength === 0;
    this.#isPeerResting = frame.byteLength > 0;
    if (hasEndedRest) this.#endRest();
    return true;
  }

  /** Wakes both ends, so that a failure is detected as quickly as on a busy stream. */
  wake(): void {
    // Briefly enter the resting state, so that leaving it forces the peer to send an acknowledgement.
    if (this.#isPeerResting && !this.#isResting) this.#beginRest();
    this.#endRest();
  }

  /** Marks the stream as probably dead, so that it is closed after `defaultSilenceMs` of silence. */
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

  /** Wakes the peer too. The stream cannot rest again until the peer has replied. */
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

  // Counts intervals rather than elapsed time, so that a laptop waking from sleep first reads the frames buffered in
  // its sockets.
  #onTick(): void {
    this.#timer = this.#nextTick();
    if (this.#silentTicks > 0 && this.#isConnectionMoving) this.heard();
    this.#silentTicks += 1;
    if (this.#silentTicks > this.#maxSilentTicks) return this.#listener.onDead();
    if (this.#isLate && this.#linkCount() <= smallClusterMaxLinks) {
      this.#isOverdue = true;
      this.#listener.onOverdue();
    }
    if (!this.#isResting && this.#mayRest) this.#beginRest();
    else if (!this.#sentSinceTick) this.#frames.send(this.#isResting ? restingFrame : keepAliveFrame);
    this.#sentSinceTick = false;
  }

  /**
   * Whether any stream on the connection has just received data. If so, our frames may merely be queued behind a file
   * or snapshot.
   */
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
    const calmMs = this.#linkCount() > smallClusterMaxLinks ? earlyRestAfterMs : restAfterMs;
    return !this.#awaitsAnswer && !this.#isLate && performance.now() - this.#busyAtMs >= calmMs;
  }

  get #restingMs(): number {
    return restingKeepAliveMs * Math.max(1, this.#linkCount() / smallClusterMaxLinks);
  }

  #nextTick(): NodeJS.Timeout {
    // A resting stream ticks on a whole second, together with the member's other timers.
    const restingMs = this.#restingMs - keepAliveMs + untilNextBeatMs(performance.now(), keepAliveMs);
    return setTimeout(() => this.#onTick(), this.#isResting ? restingMs : keepAliveMs);
  }
}
