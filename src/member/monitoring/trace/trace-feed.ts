import type { RecordedEvent } from './recorded-event.ts';

/** More events do not wait for one reader. */
const maxWaiting = 4_000;

export interface FeedOwner {
  /** Returns the present state. */
  state(): RecordedEvent;
  closed(feed: TraceFeed): void;
}

/**
 * The events that wait for one reader. The first event is the state. If the reader is too slow, all waiting events are
 * dropped, and the next event is a new state.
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

  /** Resolves when an event waits, or after this time. */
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
