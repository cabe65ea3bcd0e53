import { errorCode, isDiskFull } from '../../storage/errors.ts';
import { delay, type LaptopClock } from '../../system/clock.ts';
import { logger } from '../../system/logger.ts';
import { messageOf, PostponedError } from '../errors.ts';
import { Emitter } from '../shared/emitter.ts';

const retryMs = 1_000;
/** Too many open files, or a lock held by another program. */
const temporaryCodes = ['EMFILE', 'ENFILE', 'EBUSY'];

/**
 * Waits out temporary disk failures in steps that can be neither skipped nor undone, such as archiving the notes after
 * a removal. Exiting would not help, because the member could not restart either.
 */
export class DiskRetry {
  /** Emitted when a step begins to wait. */
  readonly postponed = new Emitter<PostponedError>();
  readonly #clock: LaptopClock;
  #phase: 'starting' | 'running' | 'stopping' = 'starting';

  constructor(clock: LaptopClock) {
    this.#clock = clock;
  }

  /** Enables waiting. Until this is called, failures are reported immediately, so that startup does not hang. */
  start(): void {
    this.#phase = 'running';
  }

  /** Gives up all waiting steps. The next startup finishes them. */
  stop(): void {
    this.#phase = 'stopping';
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
        const isTemporary = isDiskFull(error) || temporaryCodes.includes(errorCode(error) ?? '');
        if (!isTemporary || this.#phase === 'starting') throw error;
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
}
