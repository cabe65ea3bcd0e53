import type { Clock, Timer } from '../../system/clock.ts';
import { DiskFullError } from '../errors.ts';
import type { SpaceState } from '../types.ts';

/** Retries writes to a full disk, and reports the disk space for a log or an outbox. */
export class DiskSpace {
  readonly #clock: Clock;
  readonly #onSpace: (space: SpaceState) => void;
  readonly #retryAfterMs: number;
  /** Called regularly while the disk is full. May try to reserve space and then `report` the result. */
  onRetry: () => void = () => undefined;
  #isAvailable = true;
  #space: SpaceState = 'ok';
  #timer: Timer | null = null;
  #wake: (() => void) | null = null;
  #isClosed = false;

  constructor(
    clock: Clock,
    options: {
      readonly onSpace?: ((space: SpaceState) => void) | undefined;
      readonly retryAfterMs?: number | undefined;
    },
  ) {
    this.#clock = clock;
    this.#onSpace = options.onSpace ?? (() => undefined);
    this.#retryAfterMs = options.retryAfterMs ?? 1000;
  }

  get space(): SpaceState {
    return this.#space;
  }

  /** False if the last attempt to use more disk space failed. */
  get isAvailable(): boolean {
    return this.#isAvailable;
  }

  /** Reports the result of an attempt to use more disk space. */
  report(isAvailable: boolean): void {
    this.#isAvailable = isAvailable;
    if (isAvailable) this.#wake?.();
    this.#update();
  }

  /**
   * Retries `attempt` until the disk has enough space. Calls must not overlap.
   *
   * @throws whatever `attempt` throws, though DiskFullError only after `close`
   */
  async retryWhileFull(attempt: () => Promise<void>): Promise<void> {
    for (;;) {
      try {
        await attempt();
        return;
      } catch (error) {
        if (!(error instanceof DiskFullError) || this.#isClosed) throw error;
        await this.#waitForRetry();
      }
    }
  }

  /** Stops all retries. */
  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#wake?.();
  }

  async #waitForRetry(): Promise<void> {
    this.#isAvailable = false;
    await new Promise<void>((resolve) => {
      this.#wake = resolve;
      this.#update();
    });
    this.#wake = null;
    this.#update();
  }

  #update(): void {
    const space: SpaceState = this.#wake !== null ? 'full' : this.#isAvailable ? 'ok' : 'reserve';
    if (!this.#isAvailable && !this.#isClosed) {
      this.#timer ??= this.#clock
        .after(this.#retryAfterMs, () => {
          this.#timer = null;
          this.onRetry();
          this.#wake?.();
          this.#update();
        })
        .unref();
    }
    if (space === this.#space) return;
    this.#space = space;
    this.#onSpace(space);
  }
}
