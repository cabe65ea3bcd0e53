/** `unconfirmed` counts the changes that no event has confirmed yet. */
interface SentBatch {
  readonly type: 'sent';
  unconfirmed: number;
}

const retryDelayMs = 2_000;
const confirmationTimeoutMs = 5_000;

/** An editor sends one batch of changes at a time. */
export class BatchInFlight {
  #state: { readonly type: 'none' } | SentBatch = { type: 'none' };
  #timer: ReturnType<typeof setTimeout> | undefined;

  get exists(): boolean {
    return this.#state.type === 'sent';
  }

  sent(changes: number): SentBatch {
    this.forget();
    const batch: SentBatch = { type: 'sent', unconfirmed: changes };
    this.#state = batch;
    return batch;
  }

  /** Call this when an event confirms one change. */
  confirmed(): void {
    if (this.#state.type === 'sent' && --this.#state.unconfirmed === 0) this.forget();
  }

  /** The member has persisted the batch, so the confirming event should follow now. */
  answered(batch: SentBatch, onEventLost: () => void): void {
    if (this.#state === batch) this.#timer = setTimeout(onEventLost, confirmationTimeoutMs);
  }

  /** Call this if the member rejects the batch. It is resent on the next keystroke, or by `retry` after a delay. */
  failed(retry: () => void): void {
    this.forget();
    this.#timer = setTimeout(retry, retryDelayMs);
  }

  forget(): void {
    clearTimeout(this.#timer);
    this.#state = { type: 'none' };
  }
}
