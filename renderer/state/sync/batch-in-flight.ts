/** `unconfirmed`: the number of its changes that have not come back in an event. */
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

  /** One change has come back. */
  confirmed(): void {
    if (this.#state.type === 'sent' && --this.#state.unconfirmed === 0) this.forget();
  }

  /** The member has persisted the batch, so the confirming event should follow now. */
  answered(batch: SentBatch, onEventLost: () => void): void {
    if (this.#state === batch) this.#timer = setTimeout(onEventLost, confirmationTimeoutMs);
  }

  /** The member has not taken the batch. The next key sends it again, or else `retry` does. */
  failed(retry: () => void): void {
    this.forget();
    this.#timer = setTimeout(retry, retryDelayMs);
  }

  forget(): void {
    clearTimeout(this.#timer);
    this.#state = { type: 'none' };
  }
}
