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
  readonly #run: () => void;
  readonly #intervalMs: () => number;
  #timer: NodeJS.Timeout | null = null;
  #asked = false;

  constructor(intervalMs: number | (() => number), run: () => void) {
    this.#intervalMs = typeof intervalMs === 'number' ? () => intervalMs : intervalMs;
    this.#run = run;
  }

  ask(): void {
    this.#asked = true;
    if (this.#timer !== null) return;
    // A timer combines all changes of the current turn into one event.
    this.#timer = setTimeout(() => this.#fire(), 0);
  }

  stop(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    this.#asked = false;
  }

  #fire(): void {
    this.#timer = null;
    if (!this.#asked) return;
    this.#asked = false;
    // Set the timer first, because `run` may call `ask`.
    this.#timer = setTimeout(() => this.#fire(), this.#intervalMs());
    this.#run();
  }
}
