import type { Clock, Timer } from '../../system/clock.ts';
import { StorageFailedError } from '../errors.ts';

interface WaitingWrite<T> {
  readonly item: T;
  readonly bytes: number;
  readonly late: boolean;
  readonly settle: { resolve(): void; reject(error: Error): void };
}

/**
 * Lets many writers share one sync. Items that arrive during a commit form the next batch, in order, so batches grow
 * with the load and a lone write never waits.
 *
 * After a failure, all pending and future items are rejected, because the disk's contents are unknown: after a failed
 * fsync, the kernel may drop the dirty pages and report success next time.
 */
export class GroupCommit<T> {
  readonly #clock: Clock;
  readonly #path: string;
  readonly #commit: (batch: readonly T[]) => Promise<void>;
  #waiting: WaitingWrite<T>[] = [];
  #urgentCount = 0;
  #running: Promise<void> | null = null;
  #lateTimer: Timer | null = null;
  #failure: StorageFailedError | null = null;
  #closing: Promise<void> | null = null;

  /** @param commit resolves when the batch is durable. Never called concurrently. */
  constructor(clock: Clock, path: string, commit: (batch: readonly T[]) => Promise<void>) {
    this.#clock = clock;
    this.#path = path;
    this.#commit = commit;
  }

  /**
   * Resolves when the item is durable. A `late` item is written with the next urgent one, or on its own after `lateMs`,
   * and its promise only waits for the items before it.
   *
   * @param bytes the approximate size, used to limit the batch size
   */
  submit(item: T, bytes: number, { late = false }: { readonly late?: boolean } = {}): Promise<void> {
    if (this.#closing !== null)
      return Promise.reject(new StorageFailedError(this.#path, new Error('the store is closed')));
    if (this.#failure !== null) return Promise.reject(this.#failure);
    if (bytes > maxItemBytes)
      return Promise.reject(this.fail(new RangeError(`a record of ${bytes} bytes is too long`)));
    return new Promise((resolve, reject) => {
      this.#waiting.push({ item, bytes, late, settle: { resolve, reject } });
      if (!late) this.#urgentCount += 1;
      if (this.#running === null) this.#start();
    });
  }

  /** Rejects all pending and future items with the returned error. */
  fail(cause: unknown): StorageFailedError {
    this.#failure ??= new StorageFailedError(this.#path, cause);
    const rejected = this.#waiting;
    this.#waiting = [];
    this.#urgentCount = 0;
    for (const { settle } of rejected) settle.reject(this.#failure);
    return this.#failure;
  }

  /**
   * Writes all pending items, including late ones, and rejects new ones. Never rejects itself: errors go to the callers
   * of `submit`.
   */
  close(): Promise<void> {
    this.#closing ??= this.#finish();
    return this.#closing;
  }

  async #finish(): Promise<void> {
    this.#lateTimer?.cancel();
    while (this.#running !== null) await this.#running;
    if (this.#waiting.length > 0) await this.#drain(true);
  }

  #start(): void {
    if (this.#urgentCount > 0) {
      this.#running = this.#drain(false);
      return;
    }
    // Only late items are pending, and no earlier item can still fail.
    for (const { settle } of this.#waiting) settle.resolve();
    if (this.#closing !== null || this.#waiting.length === 0) return;
    this.#lateTimer ??= this.#clock.after(lateMs, () => {
      this.#lateTimer = null;
      if (this.#running === null && this.#waiting.length > 0) this.#running = this.#drain(true);
    });
    this.#lateTimer.unref();
  }

  async #drain(includeLate: boolean): Promise<void> {
    await Promise.resolve(); // items of the same event loop turn share the first commit
    while (this.#urgentCount > 0 || (includeLate && this.#waiting.length > 0)) {
      const batch = this.#takeBatch();
      try {
        await this.#commit(batch.map(({ item }) => item));
      } catch (error) {
        const failure = this.fail(error);
        for (const { settle } of batch) settle.reject(failure);
        break;
      }
      for (const { settle } of batch) settle.resolve();
    }
    this.#running = null;
    if (this.#failure === null) this.#start();
  }

  #takeBatch(): WaitingWrite<T>[] {
    let total = 0;
    let count = 0;
    for (const { bytes } of this.#waiting) {
      if (count > 0 && total + bytes > maxBatchBytes) break;
      total += bytes;
      count += 1;
    }
    const batch = this.#waiting.splice(0, count);
    this.#urgentCount -= batch.reduce((sum, { late }) => sum + (late ? 0 : 1), 0);
    return batch;
  }
}

const maxItemBytes = 64 * 1024 * 1024;
/** The batch size limit, which is large enough to saturate any disk. */
const maxBatchBytes = 4 * 1024 * 1024;
const lateMs = 100;
