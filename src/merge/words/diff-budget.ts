/**
 * Limits the work of one merge by counting comparisons rather than time, so that the result is deterministic. Once the
 * budget is spent, the merge reports more conflicts but loses nothing.
 */
export class DiffBudget {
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
