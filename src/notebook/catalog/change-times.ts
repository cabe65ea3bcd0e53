import type { Clock } from '../../system/clock.ts';

/** The maximum skew between correctly set clocks. */
const toleranceMs = 60_000;

/**
 * Sanity-checks the timestamps of changes. Each comes from its author's clock, and any clock may be wrong, including
 * ours.
 */
export class ChangeTimes {
  readonly #clock: Pick<Clock, 'dateMs'>;
  /** The latest timestamp seen from each member. */
  readonly #latestMs = new Map<string, number>();

  constructor(clock: Pick<Clock, 'dateMs'>) {
    this.#clock = clock;
  }

  learn(member: string, atMs: number): void {
    if (atMs > (this.#latestMs.get(member) ?? 0)) this.#latestMs.set(member, atMs);
  }

  /** Whether a timestamp comes from a clock that is ahead, and is therefore meaningless. */
  isAhead(atMs: number): boolean {
    return this.#isFuture(atMs) && !this.#isOwnClockBehind;
  }

  /** Clamps a timestamp to the current time, unless the local clock is behind. */
  shown(atMs: number): number {
    const nowMs = this.#clock.dateMs();
    return atMs <= nowMs || this.#isOwnClockBehind ? atMs : nowMs;
  }

  /** True if most members, and at least two, have timestamps in the future. */
  get #isOwnClockBehind(): boolean {
    const ahead = [...this.#latestMs.values()].filter((atMs) => this.#isFuture(atMs));
    return ahead.length > Math.max(1, this.#latestMs.size / 2);
  }

  #isFuture(atMs: number): boolean {
    return atMs > this.#clock.dateMs() + toleranceMs;
  }
}
