import type { Timing } from './types.ts';

/** A vote takes two disk syncs and a round trip. */
const timeoutPerDelay = 3;
const halfLifeMs = 5_000;
const quorumTimeouts = 3;
const maxDoublings = 3;

/** `own`: a local disk sync or process stall. `others`: silence from the leader, or from a quorum of followers. */
type DelaySource = 'own' | 'others';

/**
 * An election timeout that adapts to observed delays. With a fixed timeout, a slow cluster would keep deposing its leaders,
 * and the elections would slow it down further. Safety never depends on timeouts.
 *
 * For example, while disk syncs take 800 ms, the timeout is 2.4 s. It decays to 1.2 s five seconds after the last slow sync,
 * and to the usual 600 ms after ten.
 */
export class AdaptiveElectionTimeout {
  readonly #shortestMs: number;
  readonly #longestMs: number;
  readonly #delays = { own: { ms: 0, atMs: 0 }, others: { ms: 0, atMs: 0 } };
  #stalledAtMs = -Infinity;
  #doublings = 0;

  constructor({ electionTimeoutMs, longestElectionTimeoutMs = electionTimeoutMs }: Timing) {
    this.#shortestMs = electionTimeoutMs;
    this.#longestMs = longestElectionTimeoutMs;
  }

  /** True in the simulated lab, where shared runs must replay identically in every release. */
  get isFixed(): boolean {
    return this.#longestMs === this.#shortestMs;
  }

  timeoutMs(nowMs: number): number {
    const delayMs = Math.max(this.delayMs('own', nowMs), this.delayMs('others', nowMs));
    return Math.min(this.#longestMs, Math.max(this.#shortestMs * 2 ** this.#doublings, timeoutPerDelay * delayMs));
  }

  /**
   * The CheckQuorum timeout. It is longer because a response takes a round trip and a sync, and an isolated leader blocks
   * nobody.
   */
  quorumTimeoutMs(nowMs: number): number {
    return Math.min(this.#longestMs, quorumTimeouts * this.timeoutMs(nowMs));
  }

  /** Returns the longest recent delay, decayed exponentially. */
  delayMs(source: DelaySource, nowMs: number): number {
    const { ms, atMs } = this.#delays[source];
    return ms === 0 ? 0 : ms * 2 ** ((atMs - nowMs) / halfLifeMs);
  }

  /** False for normal delays, and for outages, which say nothing about how fast the cluster is. */
  isSignificant(delayMs: number): boolean {
    return !this.isFixed && timeoutPerDelay * delayMs > this.#shortestMs && delayMs <= this.#longestMs;
  }

  /**
   * One stall can at most double the timeout: it may have been a brief outage, and the next leader failure must still be
   * detected quickly.
   */
  recordDelay(source: DelaySource, delayMs: number, nowMs: number): void {
    if (!this.isSignificant(delayMs)) return;
    const isSameStall = nowMs - this.#stalledAtMs < delayMs / 2;
    const ms = Math.min(delayMs, ((isSameStall ? 1 : 2) * this.timeoutMs(nowMs)) / timeoutPerDelay);
    if (ms <= this.delayMs(source, nowMs)) return;
    this.#delays[source] = { ms, atMs: nowMs };
    if (!isSameStall) this.#stalledAtMs = nowMs;
  }

  /** A slow disk sync cannot be a network outage, so it counts in full. */
  recordSync(ms: number, nowMs: number): void {
    if (this.isSignificant(ms) && ms > this.delayMs('own', nowMs)) this.#delays.own = { ms, atMs: nowMs };
  }

  /** Doubles the timeout after a campaign times out or a leader loses its quorum. */
  backOff(): void {
    this.#doublings = Math.min(maxDoublings, this.#doublings + 1);
  }

  /** Called when the cluster commits again, or when a new connection suggests that an outage caused the failures. */
  resetBackOff(): void {
    this.#doublings = 0;
  }
}
