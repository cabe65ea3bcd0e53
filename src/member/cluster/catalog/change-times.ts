import type { LaptopClock } from '../../../system/clock.ts';

/** Right clocks differ by less. */
const toleranceMs = 60_000;

/** Judges the times of changes. Each one is on the clock of its author, and any clock may be wrong, also that of this laptop. */
export class ChangeTimes {
  readonly #clock: Pick<LaptopClock, 'dateMs'>;
  /** The latest known time of each member. */
  readonly #latestMs = new Map<string, number>();

  constructor(clock: Pick<LaptopClock, 'dateMs'>) {
    this.#clock = clock;
  }

  learn(member: string, atMs: number): void {
    if (atMs > (this.#latestMs.get(member) ?? 0)) this.#latestMs.set(member, atMs);
  }

  /** True for a time from a clock that is ahead. Such a time says nothing about its change. */
  isAhead(atMs: number): boolean {
    return this.#isFuture(atMs) && !this.#isOwnClockBehind;
  }

  /** Returns no future time, unless the clock of this laptop is behind. */
  shown(atMs: number): number {
    const nowMs = this.#clock.dateMs();
    return atMs <= nowMs || this.#isOwnClockBehind ? atMs : nowMs;
  }

  /** True if most members, and at least two, have written in the future. */
  get #isOwnClockBehind(): boolean {
    const ahead = [...this.#latestMs.values()].filter((atMs) => this.#isFuture(atMs));
    return ahead.length > Math.max(1, this.#latestMs.size / 2);
  }

  #isFuture(atMs: number): boolean {
    return atMs > this.#clock.dateMs() + toleranceMs;
  }
}
