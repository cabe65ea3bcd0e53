/** True while `condition` holds, and for `lingerMs` afterwards, so that it does not flicker between two keystrokes. */
export class LingeringFlag {
  readonly #isMet: () => boolean;
  #lingers = $state(false);

  /** Must be called during component setup. */
  constructor(condition: () => boolean, lingerMs: number) {
    const isMet = $derived(condition());
    this.#isMet = () => isMet;
    $effect(() => {
      if (isMet) {
        this.#lingers = true;
        return undefined;
      }
      const timer = setTimeout(() => (this.#lingers = false), lingerMs);
      return () => clearTimeout(timer);
    });
  }

  get holds(): boolean {
    return this.#isMet() || this.#lingers;
  }
}
