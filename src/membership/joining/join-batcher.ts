import type { Clock, Timer } from '../../system/clock.ts';

/** How long the first laptop waits for a second one. */
const aloneMs = 300;
/**
 * How long a batch waits for further laptops. This exceeds the retry delay, so that a laptop that was turned away can
 * still make this batch.
 */
const crowdMs = 1_200;
const longestMs = 6_000;

/**
 * Batches laptops that arrive together into one membership change. Otherwise the first ones would start connecting to
 * every member and getting promoted, which delays the rest: on two cores, 14 of 30 had joined after 4 s, and the others
 * only after 33 s.
 */
export class JoinBatcher {
  readonly #clock: Clock;
  readonly #waiting: (() => void)[] = [];
  #timer: Timer | undefined;
  #latestMs = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Joins the current batch, and resolves when it is released. */
  gather(): Promise<void> {
    const isFirst = this.#waiting.length === 0;
    if (isFirst) this.#latestMs = this.#clock.awakeMs() + longestMs;
    this.#timer?.cancel();
    const waitMs = Math.min(isFirst ? aloneMs : crowdMs, this.#latestMs - this.#clock.awakeMs());
    this.#timer = this.#clock.after(Math.max(0, waitMs), () => this.#release());
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  #release(): void {
    for (const resolve of this.#waiting.splice(0)) resolve();
  }
}
