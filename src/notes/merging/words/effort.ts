/**
 * Limits the comparisons of one merge by counting, not by a clock, so the result is deterministic. Beyond the limit, a merge
 * offers two versions more often, and loses nothing.
 */
export class Effort {
  #remaining = 3_000_000;

  get remaining(): number {
    return Math.max(0, this.#remaining);
  }

  /** Returns false if the work must be skipped. */
  spend(comparisons: number): boolean {
    this.#remaining -= comparisons;
    return this.#remaining >= 0;
  }
}
