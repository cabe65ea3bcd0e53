/** Timeouts. Long jobs only time out when they stall, because any fixed limit would be too short on some network. */
import type { Clock, Timer } from '../system/clock.ts';
import { ApiError } from './errors.ts';

/** A number is a fixed timeout in milliseconds, or Infinity for none. */
export type TimeLimit = number | StallLimit;

/** Times out after `stallMs` without progress. */
interface StallLimit {
  readonly stallMs: number;
  readonly progress: ProgressClock;
}

export const defaultTimeoutMs = 10_000;

/** Records when some work last made progress. */
export class ProgressClock {
  readonly #clock: Clock;
  #lastMs = -Infinity;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get lastMs(): number {
    return this.#lastMs;
  }

  advanced(): void {
    this.#lastMs = this.#clock.awakeMs();
  }

  stallLimit(stallMs = defaultTimeoutMs): TimeLimit {
    return { stallMs, progress: this };
  }
}

/** Returns the current deadline, which further progress may extend. */
export function deadlineOf(limit: TimeLimit, beganAtMs: number): number {
  return typeof limit === 'number' ? beganAtMs + limit : Math.max(beganAtMs, limit.progress.lastMs) + limit.stallMs;
}

/** Like `Clock.after`. */
export function scheduleTimeout(
  clock: Clock,
  limit: TimeLimit,
  run: () => void,
  beganAtMs = clock.awakeMs(),
): Pick<Timer, 'cancel'> {
  const timerFor = (deadlineMs: number): Timer =>
    clock.after(Math.max(0, deadlineMs - clock.awakeMs()), () => {
      const latestMs = deadlineOf(limit, beganAtMs);
      if (latestMs > deadlineMs) timer = timerFor(latestMs);
      else run();
    });
  let timer = timerFor(deadlineOf(limit, beganAtMs));
  return { cancel: () => timer.cancel() };
}

export const timeoutError = (what: string, limit: TimeLimit): ApiError =>
  new ApiError(
    'timeout',
    `${what} was not confirmed by a majority ${describeLimit(limit)}. It may still be committed later.`,
  );

/**
 * A read has timed out. Uses the `timeout` code, and sets `data.unchanged` in the
 * response.
 */
export class ReadTimeoutError extends ApiError {
  constructor(limit: TimeLimit) {
    super('timeout', `No majority answered ${describeLimit(limit)}. Nothing was changed. Try again later.`);
  }
}

/** Describes a limit for an error message, such as `within 500 ms`. */
function describeLimit(limit: TimeLimit): string {
  return typeof limit === 'number' ? `within ${limit} ms` : `after ${limit.stallMs} ms without progress`;
}
