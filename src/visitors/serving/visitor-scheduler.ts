import { delay, nextTurn, type Clock } from '../../system/clock.ts';
import { sliceMs } from '../../notebook/catalog/local-texts.ts';
import { SerialQueue } from '../../system/serial-queue.ts';

/** The length of a scheduling round. Edits in the same round share a disk write and a commit. */
const roundMs = 50;

/** Schedules visitors' work in time slices, so that it does not delay heartbeats. */
export class VisitorScheduler {
  readonly #clock: Clock;
  readonly #isCrowded: () => boolean;
  readonly #queue = new SerialQueue();
  #round: Promise<void> | null = null;
  #sliceEndsAtMs = -Infinity;

  constructor(clock: Clock, isCrowded: () => boolean) {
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
