import { delay, nextTurn, type LaptopClock } from '../../../system/clock.ts';
import { sliceMs } from '../../cluster/catalog/local-texts.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';

/** The edits of one round share a write to the disk and a commit. */
const roundMs = 50;

/** Decides when the work for a visitor begins. The work pauses after each slice, so that heartbeats do not wait. */
export class Turns {
  readonly #clock: LaptopClock;
  readonly #isCrowded: () => boolean;
  readonly #queue = new SerialQueue();
  #round: Promise<void> | null = null;
  #sliceEndsAtMs = -Infinity;

  constructor(clock: LaptopClock, isCrowded: () => boolean) {
    this.#clock = clock;
    this.#isCrowded = isCrowded;
  }

  async next(): Promise<void> {
    if (this.#isCrowded()) await this.#nextRound();
    await this.#queue.run(async () => {
      if (this.#clock.awakeMs() < this.#sliceEndsAtMs) return;
      await nextTurn(this.#clock);
      this.#sliceEndsAtMs = this.#clock.awakeMs() + sliceMs;
    });
  }

  #nextRound(): Promise<void> {
    this.#round ??= delay(this.#clock, roundMs).then(() => void (this.#round = null));
    return this.#round;
  }
}
