import os from 'node:os';

/**
 * One laptop's clocks and timers. Like `Randomness`, this is injected rather than global, so that virtual-time tests
 * can give each member its own.
 */
export interface Clock {
  /** Wall-clock Unix time, which jumps when the system clock is corrected. */
  dateMs(): number;
  /** Monotonic time. It pauses during sleep on Linux, but not on macOS, so it cannot prove that a laptop was awake. */
  awakeMs(): number;
  /** Time since boot, including sleep. */
  uptimeMs(): number;
  after(delayMs: number, run: () => void): Timer;
  /** Calls `run` after all events that are already queued. */
  afterTurn(run: () => void): void;
}

export interface Timer {
  cancel(): void;
  /** Lets the process exit while this timer is pending. */
  unref(): Timer;
}

export const systemClock: Clock = {
  dateMs: () => Date.now(),
  awakeMs: () => performance.now(),
  uptimeMs: () => os.uptime() * 1_000,
  after: (delayMs, run) => new SystemTimer(setTimeout(run, delayMs)),
  afterTurn: (run) => void setImmediate(run),
};

/** Formats a time in the system's time zone, as in `2026-03-14 09:30`. */
export function localTime(atMs: number): string {
  const offsetMs = new Date(atMs).getTimezoneOffset() * 60_000;
  return new Date(atMs - offsetMs).toISOString().slice(0, 16).replace('T', ' ');
}

export function delay(clock: Clock, delayMs: number): Promise<void> {
  return new Promise((resolve) => clock.after(delayMs, resolve));
}

/** Like `delay`, but does not keep the process alive. */
export function backgroundDelay(clock: Clock, delayMs: number): Promise<void> {
  return new Promise((resolve) => clock.after(delayMs, resolve).unref());
}

/** Resolves after all events that are already queued. */
export function nextTurn(clock: Clock): Promise<void> {
  return new Promise((resolve) => clock.afterTurn(resolve));
}

class SystemTimer implements Timer {
  readonly #timeout: NodeJS.Timeout;

  constructor(timeout: NodeJS.Timeout) {
    this.#timeout = timeout;
  }

  cancel(): void {
    clearTimeout(this.#timeout);
  }

  unref(): Timer {
    this.#timeout.unref();
    return this;
  }
}
