import { messageOf, PostponedError } from '../../rpc/errors.ts';
import { errorCode, isDiskFull, isOutOfDescriptors } from '../../storage/errors.ts';
import { delay, type Clock, type Timer } from '../../system/clock.ts';
import { Emitter } from '../../system/emitter.ts';
import { logger } from '../../system/logger.ts';

const retryMs = 1_000;

/**
 * Waits out temporary disk failures in steps that can be neither skipped nor undone, such as archiving the notes after
 * a removal. Exiting would not help, because the member could not restart either. Also repeats failed saves of
 * state that the member can keep in memory meanwhile.
 */
export class DiskRetry {
  /** Emitted when a step begins to wait. */
  readonly postponed = new Emitter<PostponedError>();
  readonly #clock: Clock;
  /** The latest write for each name, until it has succeeded or failed permanently. */
  readonly #unsaved = new Map<string, () => Promise<void>>();
  #flushTimer: Timer | null = null;
  #phase: 'starting' | 'running' | 'stopping' = 'starting';

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Enables waiting. Until this is called, failures are reported immediately, so that startup does not hang. */
  start(): void {
    this.#phase = 'running';
    this.#scheduleFlush();
  }

  /** Gives up all waiting steps. The next startup finishes them. */
  stop(): void {
    this.#phase = 'stopping';
    this.#flushTimer?.cancel();
  }

  /**
   * Runs `step` until it succeeds, so it must be idempotent. Rethrows permanent failures, and throws `PostponedError`
   * after `stop`.
   */
  async retry<Result>(step: () => Promise<Result>): Promise<Result> {
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await step();
      } catch (error) {
        if (!isTemporary(error) || this.#phase === 'starting') throw error;
        const postponed = new PostponedError(error);
        if (attempt === 1) {
          logger.warn(`waiting for the disk: ${messageOf(error)}`);
          this.postponed.emit(postponed);
        }
        await delay(this.#clock, retryMs);
        if (this.#phase === 'stopping') throw postponed;
      }
    }
  }

  /**
   * Resolves after one attempt, and only logs failures. After a temporary one, `write` is repeated in the background
   * until it succeeds or a later write with the same name replaces it. The caller must serialise its writes.
   */
  async saveEventually(name: string, write: () => Promise<void>): Promise<void> {
    const isRetry = this.#unsaved.get(name) === write;
    this.#unsaved.set(name, write);
    try {
      await write();
    } catch (error) {
      if (!isRetry || !isTemporary(error)) logger.error(`${name} could not be saved: ${messageOf(error)}`);
      if (isTemporary(error)) return this.#scheduleFlush();
    }
    if (this.#unsaved.get(name) === write) this.#unsaved.delete(name);
  }

  /** Makes one more attempt at everything that `saveEventually` has not saved yet. */
  async flush(): Promise<void> {
    await Promise.all([...this.#unsaved].map(([name, write]) => this.saveEventually(name, write)));
  }

  #scheduleFlush(): void {
    if (this.#phase !== 'running' || this.#unsaved.size === 0) return;
    this.#flushTimer ??= this.#clock
      .after(retryMs, () => {
        void this.flush().then(() => {
          this.#flushTimer = null;
          this.#scheduleFlush();
        });
      })
      .unref();
  }
}

function isTemporary(error: unknown): boolean {
  // EBUSY is a lock held by another program.
  return isDiskFull(error) || isOutOfDescriptors(error) || errorCode(error) === 'EBUSY';
}
