import type { RecordedEvent } from './recorded-event.ts';

const keptMs = 10 * 60_000;
const keptBytes = 1_000_000;

export interface RetainedEvent extends RecordedEvent {
  /** A sequence number, starting at 1. */
  readonly number: number;
}

/** Retains infrequent events for ten minutes, up to 1 MB. The oldest are dropped first. */
export class RetainedEvents {
  readonly #events: RetainedEvent[] = [];
  #bytes = 0;
  #lastNumber = 0;

  add({ atMs, event }: RecordedEvent): void {
    this.#lastNumber += 1;
    const kept = { number: this.#lastNumber, atMs, event };
    this.#events.push(kept);
    this.#bytes += memoryOf(kept);
    this.#deleteOld(atMs);
  }

  /** Returns up to `count` events that come after event `number`, and after the time `afterMs`. */
  after(number: number, afterMs: number, count: number, nowMs: number): readonly RetainedEvent[] {
    this.#deleteOld(nowMs);
    const later = this.#events.filter((event) => event.number > number && event.atMs > afterMs);
    return later.slice(0, count);
  }

  #deleteOld(nowMs: number): void {
    for (let [oldest] = this.#events; oldest !== undefined; [oldest] = this.#events) {
      if (this.#bytes <= keptBytes && nowMs - oldest.atMs <= keptMs) return;
      this.#events.shift();
      this.#bytes -= memoryOf(oldest);
    }
  }
}

/** Slightly overestimates the memory that V8 needs for an event, including names that only it refers to. */
function memoryOf({ event }: RecordedEvent): number {
  const names = event.type === 'group' ? event.voters.length + event.votersOutgoing.length + event.learners.length : 1;
  return eventBytes + names * nameBytes;
}

const eventBytes = 250;
const nameBytes = 100;
