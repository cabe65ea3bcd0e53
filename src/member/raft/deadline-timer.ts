import type { LaptopClock, Timer } from '../../system/clock.ts';

/**
 * Calls `onDeadline` at the time that was set last. Nearly every message moves that time: a leader postpones its follower's
 * election, for example. Setting a timer costs more than looking at the clock when it fires. So a running timer is replaced
 * only if it would fire too late.
 */
export class DeadlineTimer {
  readonly #clock: LaptopClock;
  readonly #onDeadline: () => void;
  #dueMs: number | null = null;
  #timer: Timer | null = null;
  #firesAtMs = 0;
  /** The deadline has passed. `onDeadline` is called at the end of this turn. */
  #isDue = false;

  /** @param clock its `awakeMs` is the time of `set` */
  constructor(clock: LaptopClock, onDeadline: () => void) {
    this.#clock = clock;
    this.#onDeadline = onDeadline;
  }

  /** Null: no deadline. */
  set(dueMs: number | null): void {
    this.#dueMs = dueMs;
    if (dueMs === null || this.#isDue) return;
    if (this.#timer === null || this.#firesAtMs > dueMs) this.#arm(dueMs);
  }

  stop(): void {
    this.#dueMs = null;
    this.#timer?.cancel();
    this.#timer = null;
  }

  #arm(dueMs: number): void {
    this.#timer?.cancel();
    this.#firesAtMs = dueMs;
    // Rounded up, because a timer that fires a fraction of a millisecond early would have to be set again.
    const delayMs = Math.max(0, Math.ceil(dueMs - this.#clock.awakeMs()));
    this.#timer = this.#clock.after(delayMs, () => this.#onTimer());
  }

  #onTimer(): void {
    this.#timer = null;
    if (this.#dueMs === null) return;
    if (this.#dueMs > this.#clock.awakeMs()) return this.#arm(this.#dueMs);
    // Messages that wait on the sockets come first. A process that was paused must hear its leader before it decides that
    // the leader is silent.
    this.#isDue = true;
    this.#clock.afterTurn(() => {
      this.#isDue = false;
      if (this.#dueMs !== null) this.#onDeadline();
    });
  }
}
