export type WallClock = Pick<DateConstructor, 'now'>;

/** Remembers when each of an editor's unconfirmed edits was typed. */
export class TypingTimes {
  readonly #clock: WallClock;
  /** Oldest first. */
  readonly #times: number[] = [];

  constructor(clock: WallClock) {
    this.#clock = clock;
  }

  /** Returns the time of the oldest edit, if any. Call this whenever edits have been typed or confirmed. */
  oldestOf(unconfirmed: number): number | undefined {
    while (this.#times.length < unconfirmed) this.#times.push(this.#clock.now());
    this.#times.splice(0, this.#times.length - unconfirmed);
    return this.#times[0];
  }
}
