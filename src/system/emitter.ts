import type { Clock, Timer } from './clock.ts';

/** Calls all listeners of one event. If a listener throws, the others still run, and the process reports the error. */
export class Emitter<T> {
  readonly #listeners = new Set<(value: T) => void>();

  listen(listener: (value: T) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  emit(value: T): void {
    for (const listener of [...this.#listeners]) {
      try {
        listener(value);
      } catch (error) {
        queueMicrotask(() => {
          throw error;
        });
      }
    }
  }
}

/** Calls `run` after `ask`, at most once per `intervalMs`. */
export class Throttle {
  readonly #clock: Clock;
  readonly #run: () => void;
  readonly #intervalMs: () => number;
  #timer: Timer | null = null;
  #asked = false;

  constructor(clock: Clock, intervalMs: number | (() => number), run: () => void) {
    this.#clock = clock;
    this.#intervalMs = typeof intervalMs === 'number' ? () => intervalMs : intervalMs;
    this.#run = run;
  }

  ask(): void {
    this.#asked = true;
    if (this.#timer !== null) return;
    // The zero delay coalesces all calls from the current turn.
    this.#timer = this.#clock.after(0, () => this.#fire());
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#asked = false;
  }

  #fire(): void {
    this.#timer = null;
    if (!this.#asked) return;
    this.#asked = false;
    // Set the timer first, because `run` may call `ask`.
    this.#timer = this.#clock.after(this.#intervalMs(), () => this.#fire());
    this.#run();
  }
}
