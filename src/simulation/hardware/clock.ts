/** The clock of one laptop. It may drift from true time, jump ahead, and stop while the laptop sleeps. */
export class VirtualClock {
  #baseTrueMs = 0;
  #baseLocalMs: number;
  #isRunning = true;
  #rate: number;

  constructor(localMs: number, rate: number) {
    this.#baseLocalMs = localMs;
    this.#rate = rate;
  }

  /** The time that this clock shows at the given true time. */
  localMs(trueMs: number): number {
    return this.#isRunning ? this.#baseLocalMs + (trueMs - this.#baseTrueMs) * this.#rate : this.#baseLocalMs;
  }

  /** The true time at which this clock will show `localMs`. Infinity while the clock is stopped. */
  trueMs(localMs: number): number {
    return this.#isRunning ? this.#baseTrueMs + (localMs - this.#baseLocalMs) / this.#rate : Infinity;
  }

  setRate(nowMs: number, rate: number): void {
    this.#rebase(nowMs);
    this.#rate = rate;
  }

  /** Jumps forwards. Members use a monotonic clock, so it can never jump backwards. */
  jump(nowMs: number, aheadMs: number): void {
    this.#rebase(nowMs);
    this.#baseLocalMs += aheadMs;
  }

  stop(nowMs: number): void {
    this.#rebase(nowMs);
    this.#isRunning = false;
  }

  resume(nowMs: number): void {
    this.#rebase(nowMs);
    this.#isRunning = true;
  }

  #rebase(nowMs: number): void {
    this.#baseLocalMs = this.localMs(nowMs);
    this.#baseTrueMs = nowMs;
  }
}
