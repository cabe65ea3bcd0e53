import type { Laptop } from '../support/laptop.ts';
import type { NoteWindow } from '../support/note-window.ts';
import type { Office } from '../support/office.ts';
import type { Key } from './story.ts';

const keyMs = 150;

/** Types one person's keystrokes into a note's window. */
export class Typist {
  readonly #office: Office;
  readonly #name: string;
  readonly #window: NoteWindow;
  readonly #keys: readonly Key[];
  #pressed = 0;

  constructor(office: Office, name: string, window: NoteWindow, keys: readonly Key[]) {
    this.#office = office;
    this.#name = name;
    this.#window = window;
    this.#keys = keys;
  }

  /** Presses all remaining keys. */
  types(): Promise<void> {
    return this.#pressUpTo(this.#keys.length, keyMs);
  }

  /** Presses all keys within a second, before the laptop notices that it is alone. */
  typesInAHurry(): Promise<void> {
    return this.#pressUpTo(this.#keys.length, Math.floor(Math.min(keyMs, 1_000 / this.#keys.length)));
  }

  /** Types until the middle of the last action. The remaining keys need no position, because they follow the cursor. */
  typesHalf(): Promise<void> {
    const lastActionAt = this.#keys.map(({ isAtCursor }) => isAtCursor).lastIndexOf(false);
    return this.#pressUpTo(Math.ceil((lastActionAt + this.#keys.length) / 2), keyMs);
  }

  /** Schedules all keystrokes within `durationMs`. The caller advances time. */
  schedule(durationMs: number): void {
    const pauseMs = Math.floor(Math.min(keyMs, durationMs / this.#keys.length));
    for (const [i, key] of this.#keys.entries()) this.#office.time.after(i * pauseMs, () => this.#press(key));
  }

  #press(key: Key): void {
    if (!key.isAtCursor) this.#window.replace(key);
    else if (key.insert === '') this.#window.backspace();
    else this.#window.type(key.insert);
  }

  async #pressUpTo(count: number, pauseMs: number): Promise<void> {
    const window = this.#window;
    for (const key of this.#keys.slice(this.#pressed, count)) {
      this.#press(key);
      await this.#office.time.pass(pauseMs);
    }
    this.#pressed = count;
    this.#office.trace.add(`${this.#name} has typed, and sees ${JSON.stringify(window.text)}`);
  }
}

/** Five laptops. Ana and Bo have the note open. Ana, Chen and Eva are a majority, and Dee is the neighbour. */
export interface TwoSidedDay {
  readonly office: Office;
  readonly ana: Typist;
  readonly bo: Typist;
  readonly bosLaptop: Laptop;
  readonly deesLaptop: Laptop;
}
