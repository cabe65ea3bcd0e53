import { setTimeout as delay } from 'node:timers/promises';
import type { RequestResponder } from '../../../network/types.ts';
import type { RetainedEvent } from './retained-events.ts';
import { eventTimeMs, type RecordedEvent } from './recorded-event.ts';
import { decodeTraceAsk, encodeTraceAnswer, maxEvents, maxPastEventsInAnswer } from './trace-codec.ts';
import type { TraceFeed } from './trace-feed.ts';
import type { TraceRecorder } from './trace-recorder.ts';

/** A quiet member answers at least this often, so that both sides notice a dead stream. */
const longestWaitMs = 2_000;
/** The same for a large cluster. Even with the batching delay, this is well below the watcher's 10 s timeout. */
const longestWaitOfManyMs = 5_000;
/** Events within this window are batched into one answer. */
const batchMs = 10;

/** Sends this member's events to one watcher: first the retained ones, then the current state, and then live events. */
export class TraceSender implements RequestResponder {
  readonly #recorder: TraceRecorder;
  #feed: TraceFeed | null = null;
  #afterMs: number | null = null;
  #lastNumber = 0;

  constructor(recorder: TraceRecorder) {
    this.#recorder = recorder;
  }

  async answer(request: Uint8Array): Promise<Uint8Array> {
    const askedAtMs = performance.now();
    const { afterMs } = decodeTraceAsk(request);
    const answer = (events: readonly RecordedEvent[], isPast: boolean): Uint8Array =>
      encodeTraceAnswer({ events, isPast, sentAtMs: eventTimeMs(), heldMs: performance.now() - askedAtMs });
    if (this.#feed === null) {
      this.#afterMs ??= afterMs ?? 0;
      const past = this.#nextPast(this.#afterMs);
      this.#lastNumber = past.at(-1)?.number ?? this.#lastNumber;
      if (past.length > 0) return answer(past, true);
      this.#feed = this.#recorder.watch();
    } else {
      const delayMs = this.#recorder.delayMs();
      await this.#feed.ready(delayMs === 0 ? longestWaitMs : longestWaitOfManyMs);
      await delay(Math.max(batchMs, this.#feed.waiting < maxEvents ? delayMs : 0));
    }
    return answer(this.#feed.take(maxEvents), false);
  }

  close(): void {
    this.#feed?.close();
  }

  /**
   * In a large cluster, only one batch of the latest roles and votes is sent. The watcher already has the
   * configurations.
   */
  #nextPast(afterMs: number): readonly RetainedEvent[] {
    if (this.#recorder.delayMs() === 0) return this.#recorder.kept(this.#lastNumber, afterMs, maxPastEventsInAnswer);
    const kept = this.#recorder.kept(this.#lastNumber, afterMs, Infinity);
    return kept.filter(({ event }) => event.type !== 'group').slice(-maxPastEventsInAnswer);
  }
}
