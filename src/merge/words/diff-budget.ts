/**
 * Limits the work of one merge by counting comparisons rather than time, so that the result is deterministic. Once the
 * budget is spent, the merge reports more conflicts but loses nothing.
 */
export class DiffBudget {
  #remaining = 3_000_000;

  get remaining(): number {
    return Math.max(0, this.#remaining);
  }

  /** Charges comparisons to the budget. Returns false if it is exhausted, in which case the caller must skip the work. */
  spend(comparisons: number): boolean {
    this.#remaining -= comparisons;
    return this.#remaining >= 0;
  }
}
