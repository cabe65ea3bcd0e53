import type { RecordedEvent } from './recorded-event.ts';

/** The maximum backlog per reader. */
const maxWaiting = 4_000;

export interface FeedOwner {
  /** Returns the current state. */
  state(): RecordedEvent;
  closed(feed: TraceFeed): void;
}

/**
 * One reader's event queue, which starts with the current state. If the reader falls too far behind, the backlog is
 * dropped and replaced with a fresh state.
 */
export class TraceFeed {
  readonly #owner: FeedOwner;
  #events: RecordedEvent[] = [];
  #isStateDue = true;
  #wake: (() => void) | null = null;

  constructor(owner: FeedOwner) {
    this.#owner = owner;
  }

  get waiting(): number {
    return this.#events.length;
  }

  push(event: RecordedEvent): void {
    if (this.#isStateDue) return;
    if (this.#events.length < maxWaiting) this.#events.push(event);
    else {
      this.#events = [];
      this.#isStateDue = true;
    }
    this.#wake?.();
  }

  /** Returns up to `count` events, oldest first. */
  take(count: number): readonly RecordedEvent[] {
    if (!this.#isStateDue) return this.#events.splice(0, count);
    // Events that the owner pushes meanwhile are part of the state.
    const state = this.#owner.state();
    this.#isStateDue = false;
    return [state];
  }

  /** Resolves when an event is available, or on timeout. */
  async ready(timeoutMs: number): Promise<void> {
    if (this.#isStateDue || this.#events.length > 0) return;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, timeoutMs);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
    this.#wake = null;
  }

  close(): void {
    this.#owner.closed(this);
    this.#wake?.();
  }
}
