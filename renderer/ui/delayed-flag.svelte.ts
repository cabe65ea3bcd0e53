/**
 * Becomes true once `condition` has held continuously for `delayMs`. This prevents flicker: every edit is uncommitted
 * for a few milliseconds, for example, which is not worth showing.
 */
export class DelayedFlag {
  #holds = $state(false);

  /** Must be called during component setup. */
  constructor(condition: () => boolean, delayMs: number) {
    // Derived, so that the timer only restarts when the result changes, rather than whenever a dependency does.
    const isMet = $derived(condition());
    $effect(() => {
      if (!isMet) {
        this.#holds = false;
        return undefined;
      }
      const timer = setTimeout(() => (this.#holds = true), delayMs);
      return () => clearTimeout(timer);
    });
  }

  get holds(): boolean {
    return this.#holds;
  }
}
