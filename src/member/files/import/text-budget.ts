import { SerialQueue } from '../../shared/serial-queue.ts';

/** Heartbeats and keystrokes stand in line behind this many characters. A link of 1 Mbit/s carries them within an election timeout. */
const maxLength = 64 * 1024;

/** Limits the text that an import has on its way to the majority. A longer text goes alone. */
export class TextBudget {
  readonly #turns = new SerialQueue();
  #length = 0;
  #onRoom = (): void => undefined;

  /** Calls `send` as soon as there is room, in the order of the calls. */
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
