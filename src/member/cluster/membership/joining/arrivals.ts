import type { LaptopClock, Timer } from '../../../../system/clock.ts';

/** A single laptop waits this long for a second one. */
const aloneMs = 300;
/** Longer than the pause of a laptop that was turned away, so that it can return in time. */
const crowdMs = 1_200;
const longestMs = 6_000;

/**
 * Holds laptops that arrive together until no more follow, so that they share one change of membership. Admitted laptops
 * connect to all members and get votes, which delays everybody behind them: on two cores, 14 of 30 were members after 4 s,
 * and the others after 33 s.
 */
export class Arrivals {
  readonly #clock: LaptopClock;
  readonly #waiting: (() => void)[] = [];
  #timer: Timer | undefined;
  #latestMs = 0;

  constructor(clock: LaptopClock) {
    this.#clock = clock;
  }

  /** Resolves when this laptop and all others that wait may continue. */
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
