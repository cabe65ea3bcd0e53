import { ApiError } from '../../../rpc/errors.ts';
import { TraceSubscription, type TraceWatcher, type TraceSubscriptionOptions } from './trace-subscription.ts';

/** The maximum number of watching clients, limited because each needs a stream to every member. */
const maxWatches = 4;

/** The local clients that are watching the cluster. */
export class TraceSubscriptions {
  readonly #options: Omit<TraceSubscriptionOptions, 'watcher'>;
  readonly #watches = new Map<TraceWatcher, TraceSubscription>();

  constructor(options: Omit<TraceSubscriptionOptions, 'watcher'>) {
    this.#options = options;
  }

  /** Throws ApiError `refused` if too many clients are watching. */
  setWatching(watcher: TraceWatcher, isWatching: boolean): void {
    const watch = this.#watches.get(watcher);
    if (isWatching === (watch !== undefined)) return;
    if (watch !== undefined) {
      this.#watches.delete(watcher);
      return watch.stop();
    }
    if (this.#watches.size >= maxWatches) {
      throw new ApiError('refused', `${maxWatches} programs are already watching this laptop's events.`);
    }
    this.#watches.set(watcher, new TraceSubscription({ ...this.#options, watcher }));
  }

  stop(): void {
    for (const watcher of this.#watches.keys()) this.setWatching(watcher, false);
  }
}
