/** Measures durations without relying on the wall clock, which may be wrong and can be corrected at any time. */
import type { Clock } from './clock.ts';

/** A reading of the clocks that remain meaningful after the process restarts. */
export interface SavedTime {
  readonly dateMs: number;
  readonly uptimeMs: number;
}

/** Some systems round their uptime to seconds. */
const uptimeStepMs = 1_000;
/** If the wall clock shifts by less than this relative to uptime, we treat it as drift correction rather than a jump. */
const adjustmentMs = 5_000;

/**
 * A long absence cannot be told from a wrong date. So anything that is deleted at a certain age grows older by at most
 * this much between two runs.
 */
export const maxAgeingWhileOffMs = 3 * 24 * 3_600_000;

export class Stopwatch {
  readonly #clock: Clock;
  readonly #awakeMs: number;
  readonly #uptimeMs: number;
  #dateMs: number;

  /** @param dateMs the wall-clock start time; pass the saved value so that it is stable across restarts */
  constructor(clock: Clock, elapsedMs = 0, dateMs = Math.round(clock.dateMs() - elapsedMs)) {
    this.#clock = clock;
    this.#awakeMs = clock.awakeMs() - elapsedMs;
    this.#uptimeMs = clock.uptimeMs() - elapsedMs;
    this.#dateMs = dateMs;
  }

  get elapsedMs(): number {
    const awakeMs = this.#clock.awakeMs() - this.#awakeMs;
    const uptimeMs = this.#clock.uptimeMs() - this.#uptimeMs;
    // Only uptime is guaranteed to include sleep.
    return uptimeMs > awakeMs + uptimeStepMs ? uptimeMs : awakeMs;
  }

  /** For display only. It changes when the wall clock is set. */
  get startedAtMs(): number {
    const dateMs = Math.round(this.#clock.dateMs() - this.elapsedMs);
    if (Math.abs(dateMs - this.#dateMs) > adjustmentMs) this.#dateMs = dateMs;
    return this.#dateMs;
  }
}

/** Tracks the time left until something expires. */
export class Lifetime {
  readonly #watch: Stopwatch;
  readonly #durationMs: number;

  constructor(watch: Stopwatch, durationMs: number) {
    this.#watch = watch;
    this.#durationMs = durationMs;
  }

  get leftMs(): number {
    return Math.max(0, Math.ceil(this.#durationMs - this.#watch.elapsedMs));
  }

  get isOver(): boolean {
    return this.leftMs === 0;
  }

  /** The start and end according to the current wall clock. */
  get dates(): { readonly createdAtMs: number; readonly expiresAtMs: number } {
    const createdAtMs = this.#watch.startedAtMs;
    return { createdAtMs, expiresAtMs: createdAtMs + this.#durationMs };
  }

  extendedBy(addedMs: number): Lifetime {
    return new Lifetime(this.#watch, this.#durationMs + addedMs);
  }
}

/** Detects forward jumps of the wall clock, which should not make anything older. */
export class ClockJumpDetector {
  readonly #watch: Stopwatch;
  #startedAtMs: number;

  constructor(clock: Clock) {
    this.#watch = new Stopwatch(clock);
    this.#startedAtMs = this.#watch.startedAtMs;
  }

  /** Returns how far the wall clock has jumped forwards since the last call. */
  takeMs(): number {
    const beforeMs = this.#startedAtMs;
    this.#startedAtMs = this.#watch.startedAtMs;
    return Math.max(0, this.#startedAtMs - beforeMs);
  }
}

export function captureTime(clock: Clock): SavedTime {
  return { dateMs: clock.dateMs(), uptimeMs: clock.uptimeMs() };
}

/**
 * Estimates the time elapsed since a reading from a previous run. `setBackMs` is how far the wall clock has fallen
 * behind uptime. Anything that grants access counts that as elapsed too, so a small correction costs little while a
 * clock reset revokes access.
 */
export function timeSince(saved: SavedTime, clock: Clock): { readonly passedMs: number; readonly setBackMs: number } {
  const uptimeMs = clock.uptimeMs();
  const hasRebooted = uptimeMs + uptimeStepMs < saved.uptimeMs;
  const leastMs = hasRebooted ? uptimeMs : uptimeMs - saved.uptimeMs;
  const byDateMs = clock.dateMs() - saved.dateMs;
  return {
    passedMs: Math.max(0, byDateMs, leastMs - uptimeStepMs),
    setBackMs: leastMs - byDateMs > adjustmentMs ? leastMs - byDateMs : 0,
  };
}
