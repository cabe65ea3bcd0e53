import { setTimeout as delay } from 'node:timers/promises';
import type { Warn } from '../../system/warn.ts';
import { errorCode, isOutOfDescriptors } from '../errors.ts';

const retryMs = 200;

/**
 * Waits until files can be opened again. A failed open has changed nothing, so it can be repeated in the middle of any
 * sequence of writes, and no caller needs a way to undo its earlier steps.
 */
export class DescriptorShortage {
  readonly #listeners = new Set<() => void>();
  /** The number of operations whose retry has failed too. */
  #stalled = 0;
  /** Null until waiting is enabled. */
  #warn: Warn | null = null;

  get isOngoing(): boolean {
    return this.#stalled > 0;
  }

  /** Until this is called, failures are reported immediately, so that startup does not hang. */
  enableWaiting(warn: Warn): void {
    this.#warn = warn;
  }

  /** Calls `listener` when `isOngoing` changes. Returns a function that stops this. */
  watch(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Repeats `open` for as long as it fails for lack of file descriptors. */
  async waitOut<Result>(open: () => Promise<Result>): Promise<Result> {
    let failures = 0;
    try {
      for (;;) {
        try {
          return await open();
        } catch (error) {
          if (!isOutOfDescriptors(error) || this.#warn === null) throw error;
          failures += 1;
          if (failures === 2) this.#stall(error);
          await delay(retryMs);
        }
      }
    } finally {
      if (failures >= 2) this.#resume();
    }
  }

  #stall(error: unknown): void {
    this.#stalled += 1;
    if (this.#stalled > 1) return;
    this.#warn?.(`waiting until files can be opened again (${errorCode(error)})`);
    for (const listener of this.#listeners) listener();
  }

  #resume(): void {
    this.#stalled -= 1;
    if (this.#stalled === 0) for (const listener of this.#listeners) listener();
  }
}

/** The limit applies to the whole process. */
export const descriptorShortage = new DescriptorShortage();
