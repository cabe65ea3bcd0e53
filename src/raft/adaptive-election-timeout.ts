import type { Timing } from './types.ts';

/** A vote needs two syncs and a round trip. */
const timeoutPerDelay = 3;
const halfLifeMs = 5_000;
const quorumTimeouts = 3;
const maxDoublings = 3;

/** `own`: a sync or a pause of this member. `others`: the silence of its leader, or of a quorum of its followers. */
type DelaySource = 'own' | 'others';

/**
 * The election timeout follows the delays that a member meets. With a fixed one, a slow group would depose each leader, and its
 * elections would make it slower still. No safety rule depends on timeouts.
 *
 * For example, while syncs take 800 ms, the timeout is 2.4 s. Five seconds after the last one it is 1.2 s, and after ten the usual 600 ms.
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

  /** True in the lab, whose links must replay alike in every release. */
  get isFixed(): boolean {
    return this.#longestMs === this.#shortestMs;
  }

  timeoutMs(nowMs: number): number {
    const delayMs = Math.max(this.delayMs('own', nowMs), this.delayMs('others', nowMs));
    return Math.min(this.#longestMs, Math.max(this.#shortestMs * 2 ** this.#doublings, timeoutPerDelay * delayMs));
  }

  /** A leader waits longer than its followers. An answer needs a round trip and a sync, and a leader that is cut off holds up nobody. */
  quorumTimeoutMs(nowMs: number): number {
    return Math.min(this.#longestMs, quorumTimeouts * this.timeoutMs(nowMs));
  }

  /** Returns the longest recent delay. */
  delayMs(source: DelaySource, nowMs: number): number {
    const { ms, atMs } = this.#delays[source];
    return ms === 0 ? 0 : ms * 2 ** ((atMs - nowMs) / halfLifeMs);
  }

  /** Returns false for a usual delay, and for a break, which says nothing about the speed. */
  isSignificant(delayMs: number): boolean {
    return !this.isFixed && timeoutPerDelay * delayMs > this.#shortestMs && delayMs <= this.#longestMs;
  }

  /** One stall at most doubles the timeout. It may have been a short cut, and the next leader that fails must not be missed for long. */
  recordDelay(source: DelaySource, delayMs: number, nowMs: number): void {
    if (!this.isSignificant(delayMs)) return;
    const isSameStall = nowMs - this.#stalledAtMs < delayMs / 2;
    const ms = Math.min(delayMs, ((isSameStall ? 1 : 2) * this.timeoutMs(nowMs)) / timeoutPerDelay);
    if (ms <= this.delayMs(source, nowMs)) return;
    this.#delays[source] = { ms, atMs: nowMs };
    if (!isSameStall) this.#stalledAtMs = nowMs;
  }

  /** A slow sync is never a cut, so it counts in full. */
  recordSync(ms: number, nowMs: number): void {
    if (this.isSignificant(ms) && ms > this.delayMs('own', nowMs)) this.#delays.own = { ms, atMs: nowMs };
  }

  /** A campaign or a term has run out of time. */
  backOff(): void {
    this.#doublings = Math.min(maxDoublings, this.#doublings + 1);
  }

  /** The group commits again, or a new connection explains the failures. */
  resetBackOff(): void {
    this.#doublings = 0;
  }
}
