import { failureCode } from '../client/failure.ts';
import type { FailureCode } from '../client/rpc.ts';

/**
 * A reactive query to the member, rerun by each `load`. If it fails or is cancelled (resolves to null), the last result
 * is kept. The member can answer out of order, so a load that a later one has overtaken is ignored.
 */
export class Query<Answer> {
  readonly #ask: () => Promise<Answer | null>;
  #answer = $state.raw<Answer | null>(null);
  #failure = $state.raw<FailureCode | null>(null);
  #loadCount = 0;
  /** The number of the load whose outcome is shown. */
  #shownLoad = 0;

  constructor(ask: () => Promise<Answer | null>) {
    this.#ask = ask;
  }

  /** Null until the first answer. */
  get answer(): Answer | null {
    return this.#answer;
  }

  get failure(): FailureCode | null {
    return this.#failure;
  }

  async load(): Promise<void> {
    const load = ++this.#loadCount;
    let answer: Answer | null = null;
    let failure: FailureCode | null = null;
    try {
      answer = await this.#ask();
    } catch (error) {
      failure = failureCode(error);
    }
    if (load < this.#shownLoad) return;
    if (answer !== null || failure !== null) this.#shownLoad = load;
    if (answer !== null) this.#answer = answer;
    this.#failure = failure;
  }
}
