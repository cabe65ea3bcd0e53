/** Measures durations without the date, which may be wrong, and may be corrected at any time. */
import type { LaptopClock } from './clock.ts';

/** The clocks that outlast a process, at one moment. */
export interface SavedTime {
  readonly dateMs: number;
  readonly uptimeMs: number;
}

/** Some systems round their uptime to seconds. */
const uptimeStepMs = 1_000;
/** A date that moves against the uptime by less than this was adjusted, not set. */
const adjustmentMs = 5_000;

export class Stopwatch {
  readonly #clock: LaptopClock;
  readonly #awakeMs: number;
  readonly #uptimeMs: number;
  #dateMs: number;

  /** @param dateMs the date of the start, if an earlier run has told people one */
  constructor(clock: LaptopClock, elapsedMs = 0, dateMs = Math.round(clock.dateMs() - elapsedMs)) {
    this.#clock = clock;
    this.#awakeMs = clock.awakeMs() - elapsedMs;
    this.#uptimeMs = clock.uptimeMs() - elapsedMs;
    this.#dateMs = dateMs;
  }

  get elapsedMs(): number {
    const [awakeMs, uptimeMs] = [this.#clock.awakeMs() - this.#awakeMs, this.#clock.uptimeMs() - this.#uptimeMs];
    // Only the uptime is sure to include sleep.
    return uptimeMs > awakeMs + uptimeStepMs ? uptimeMs : awakeMs;
  }

  /** For people only. Changes when the date of the laptop is set. */
  get startedAtMs(): number {
    const dateMs = Math.round(this.#clock.dateMs() - this.elapsedMs);
    if (Math.abs(dateMs - this.#dateMs) > adjustmentMs) this.#dateMs = dateMs;
    return this.#dateMs;
  }
}

/** The time for which something lasts. */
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

  /** By the present date of the laptop. */
  get dates(): { readonly createdAtMs: number; readonly expiresAtMs: number } {
    const createdAtMs = this.#watch.startedAtMs;
    return { createdAtMs, expiresAtMs: createdAtMs + this.#durationMs };
  }

  extendedBy(addedMs: number): Lifetime {
    return new Lifetime(this.#watch, this.#durationMs + addedMs);
  }
}

/** Notices a date that is set forward. Nothing has aged by such a jump. */
export class SkippedTime {
  readonly #watch: Stopwatch;
  #startedAtMs: number;

  constructor(clock: LaptopClock) {
    this.#watch = new Stopwatch(clock);
    this.#startedAtMs = this.#watch.startedAtMs;
  }

  /** Returns the time that the date has skipped since the last call. */
  takeMs(): number {
    const beforeMs = this.#startedAtMs;
    this.#startedAtMs = this.#watch.startedAtMs;
    return Math.max(0, this.#startedAtMs - beforeMs);
  }
}

export function timeToSave(clock: LaptopClock): SavedTime {
  return { dateMs: clock.dateMs(), uptimeMs: clock.uptimeMs() };
}

/**
 * Estimates the time since a moment of an earlier run. `setBackMs` is how far the date has fallen behind the uptime. Anything that
 * grants access counts it as elapsed too: a small correction then costs little, and a clock that was reset revokes the access.
 */
export function timeSince(
  saved: SavedTime,
  clock: LaptopClock,
): { readonly passedMs: number; readonly setBackMs: number } {
  const uptimeMs = clock.uptimeMs();
  const hasRebooted = uptimeMs + uptimeStepMs < saved.uptimeMs;
  const leastMs = hasRebooted ? uptimeMs : uptimeMs - saved.uptimeMs;
  const byDateMs = clock.dateMs() - saved.dateMs;
  return {
    passedMs: Math.max(0, byDateMs, leastMs - uptimeStepMs),
    setBackMs: leastMs - byDateMs > adjustmentMs ? leastMs - byDateMs : 0,
  };
}
