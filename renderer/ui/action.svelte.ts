import { failureCode } from '../client/failure.ts';
import type { FailureCode } from '../client/rpc.ts';

let majoritiesRegained = $state(0);

/** Withdraws every action's `no-majority` failure, which is no longer true. */
export function majorityRegained(): void {
  majoritiesRegained += 1;
}

/** The busy and error state of an asynchronous user action. Calls are ignored while it is running. */
export class Action {
  #busy = $state(false);
  #failure = $state.raw<FailureCode | null>(null);
  #majoritiesBeforeFailure = 0;

  get busy(): boolean {
    return this.#busy;
  }

  get failure(): FailureCode | null {
    const isOver = this.#failure === 'no-majority' && this.#majoritiesBeforeFailure !== majoritiesRegained;
    return isOver ? null : this.#failure;
  }

  /** Returns whether the work succeeded. */
  async run(work: () => Promise<unknown>): Promise<boolean> {
    if (this.#busy) return false;
    this.#busy = true;
    this.#failure = null;
    try {
      await work();
      return true;
    } catch (error) {
      this.#majoritiesBeforeFailure = majoritiesRegained;
      this.#failure = failureCode(error);
      return false;
    } finally {
      this.#busy = false;
    }
  }

  clear(): void {
    this.#failure = null;
  }
}
