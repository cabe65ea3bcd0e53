import type { CallError, ControlClient } from './harness.ts';
import { longTimeout } from './notes.ts';

/** Keeps writing words to a note, waiting for each to commit before writing the next. */
export class Writer {
  /** The acknowledged words, in order. */
  readonly acknowledged: string[] = [];
  /** The longest time between two acknowledgements. Set it to 0 to measure from now on. */
  longestGapMs = 0;
  readonly #client: ControlClient;
  readonly #note: string;
  readonly #name: string;
  readonly #pauseMs: number;
  readonly #done: Promise<void>;
  readonly #heard = new Set<() => void>();
  #stopped = false;
  #failure: CallError | null = null;

  /** @param pauseMs the delay between an acknowledgement and the next word */
  constructor(client: ControlClient, note: string, name: string, pauseMs = 0) {
    this.#client = client;
    this.#note = note;
    this.#name = name;
    this.#pauseMs = pauseMs;
    this.#done = this.#write();
  }

  /** Resolves after this many more acknowledged words. */
  async more(words: number): Promise<void> {
    const target = this.acknowledged.length + words;
    while (this.acknowledged.length < target) {
      if (this.#failure !== null) throw this.#failure;
      await new Promise<void>((resolve) => this.#heard.add(resolve));
    }
  }

  /** Stops writing. Throws if a call failed, unless the laptop has left the cluster. */
  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#done;
    if (this.#failure !== null && this.#failure.code !== 'not-a-member') throw this.#failure;
  }

  async #write(): Promise<void> {
    let sinceMs = performance.now();
    try {
      for (let count = 1; !this.#stopped; count++) {
        const word = `${this.#name}${count}.`;
        const splices = [{ from: 0, to: 0, insert: `${word}\n` }];
        await this.#client.call('notes.edit', { note: this.#note, splices, committed: true, ...longTimeout });
        this.acknowledged.push(word);
        const nowMs = performance.now();
        this.longestGapMs = Math.max(this.longestGapMs, nowMs - sinceMs);
        sinceMs = nowMs;
        this.#wake();
        if (this.#pauseMs > 0) await new Promise((resolve) => setTimeout(resolve, this.#pauseMs));
      }
    } catch (error) {
      this.#failure = error as CallError;
      this.#wake();
    }
  }

  #wake(): void {
    for (const heard of this.#heard) heard();
    this.#heard.clear();
  }
}

/** Returns the acknowledged words that `text` does not contain exactly once. */
export function missingOrDuplicated(writers: readonly Writer[], text: string): string[] {
  const times = new Map<string, number>();
  for (const word of text.split(/\s+/)) times.set(word, (times.get(word) ?? 0) + 1);
  return writers.flatMap(({ acknowledged }) => acknowledged.filter((word) => times.get(word) !== 1));
}
