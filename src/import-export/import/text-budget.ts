import { SerialQueue } from '../../system/serial-queue.ts';

/**
 * The most text that heartbeats and keystrokes may queue behind. A 1 Mbit/s link carries this within an election
 * timeout.
 */
const maxLength = 64 * 1024;

/** Limits how much uncommitted text an import has in flight. A note that exceeds the limit is sent on its own. */
export class TextBudget {
  readonly #turns = new SerialQueue();
  #length = 0;
  #onRoom = (): void => undefined;

  /** Calls `send` as soon as there is room, in FIFO order. */
  async spend(length: number, send: () => Promise<void>): Promise<void> {
    await this.#turns.run(async () => {
      while (this.#length > 0 && this.#length + length > maxLength)
        await new Promise<void>((resolve) => (this.#onRoom = resolve));
      this.#length += length;
    });
    try {
      await send();
    } finally {
      this.#length -= length;
      this.#onRoom();
    }
  }
}
