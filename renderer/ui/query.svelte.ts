import { failureCode } from '../client/failure.ts';
import type { FailureCode } from '../client/rpc.ts';

/**
 * A reactive query to the member, rerun by each `load`. If it fails or is cancelled (resolves to null), the last result
 * is kept.
 */
export class Query<Answer> {
  readonly #ask: () => Promise<Answer | null>;
  #answer = $state.raw<Answer | null>(null);
  #failure = $state.raw<FailureCode | null>(null);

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
    try {
      this.#answer = (await this.#ask()) ?? this.#answer;
      this.#failure = null;
    } catch (error) {
      this.#failure = failureCode(error);
    }
  }
}
