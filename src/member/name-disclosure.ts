import type { Clock } from '../system/clock.ts';

/** How long strangers see names after someone has started a group or opened Invite on this laptop. */
export const namesShownMs = 15 * 60_000;

/** Whether this laptop is inviting, and so shows names to strangers. It is not saved, so a restart hides them. */
export class NameDisclosure {
  readonly #clock: Clock;
  /** By the wall clock, which keeps running during sleep. */
  #sinceMs: number | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  begin(): void {
    this.#sinceMs = this.#clock.dateMs();
  }

  end(): void {
    this.#sinceMs = null;
  }

  isActive(): boolean {
    const elapsedMs = this.#clock.dateMs() - (this.#sinceMs ?? -Infinity);
    // A clock that is set back must not extend or repeat the period.
    if (elapsedMs < 0 || elapsedMs >= namesShownMs) this.end();
    return this.#sinceMs !== null;
  }
}
