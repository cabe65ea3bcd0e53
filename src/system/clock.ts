import os from 'node:os';

/** The time and the timers of one laptop. Tests in virtual time give each member a clock of their own. */
export interface LaptopClock {
  /** Milliseconds since 1970. The value jumps when the system corrects its time. */
  dateMs(): number;
  /** Milliseconds that never go back. They may stand still while the laptop sleeps. */
  awakeMs(): number;
  /** Milliseconds since the system started, including its sleep. */
  uptimeMs(): number;
  after(delayMs: number, run: () => void): Timer;
  /** Calls `run` after all events that are already waiting. */
  afterTurn(run: () => void): void;
}

export interface Timer {
  cancel(): void;
  /** Lets the process end while this timer is still waiting. */
  unref(): Timer;
}

export const systemClock: LaptopClock = {
  dateMs: () => Date.now(),
  awakeMs: () => performance.now(),
  uptimeMs: () => os.uptime() * 1_000,
  after: (delayMs, run) => new SystemTimer(setTimeout(run, delayMs)),
  afterTurn: (run) => void setImmediate(run),
};

export function delay(clock: LaptopClock, delayMs: number): Promise<void> {
  return new Promise((resolve) => clock.after(delayMs, resolve));
}

/** Like `delay`, but the process may end meanwhile. */
export function backgroundDelay(clock: LaptopClock, delayMs: number): Promise<void> {
  return new Promise((resolve) => clock.after(delayMs, resolve).unref());
}

/** Resolves after all events that are already waiting. */
export function nextTurn(clock: LaptopClock): Promise<void> {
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
