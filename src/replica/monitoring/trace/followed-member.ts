import type { TraceLine } from '../../../api/cluster/trace.ts';
import type { Network } from '../../../network/network.ts';
import { UnreachableError } from '../../../network/errors.ts';
import type { RequestStream } from '../../../network/types.ts';
import type { MemberId } from '../../../raft/types.ts';
import { ClockOffset } from './clock-offset.ts';
import { eventTimeMs, type RecordedEvent } from './recorded-event.ts';
import { decodeTraceAnswer, encodeTraceAsk, maxPastEventsInAnswer } from './trace-codec.ts';

const retryMs = 1_000;
/**
 * A round trip this much longer than the shortest indicates queueing. The Live view then backs off in favour of the
 * log.
 */
const calmQueueMs = 40;
/** Any round trip longer than this indicates queueing. */
const longestCalmTripMs = 100;
const longestPauseMs = 30_000;
const noticeablePauseMs = 1_000;
/** The most past events accepted from a member, which is more than an honest one can have. */
const maxPastEvents = 4_000;

/**
 * Another member whose events this laptop receives. It remembers the last event, so that reconnecting causes no
 * duplicates.
 */
export class FollowedMember {
  readonly member: MemberId;
  readonly #network: Pick<Network, 'watch'>;
  readonly #clock = new ClockOffset();
  #stream: RequestStream | null = null;
  #isAsking = false;
  #retryAtMs = 0;
  #pauseMs = 0;
  #shortestTripMs = longestCalmTripMs;
  #lastEventMs: number | null = null;
  #past: RecordedEvent[] = [];
  #events: RecordedEvent[] = [];
  #isLive = false;
  #disconnections = 0;

  constructor(member: MemberId, network: Pick<Network, 'watch'>) {
    this.member = member;
    this.#network = network;
  }

  /** True if the member has sent its state since the last call of `disconnect`. */
  get isLive(): boolean {
    return this.#isLive;
  }

  get lags(): boolean {
    return this.#pauseMs >= noticeablePauseMs;
  }

  /** Requests the next events, unless a request is in flight. `followed` is the number of members sharing the bandwidth. */
  ask(followed = 1): void {
    if (this.#isAsking || performance.now() < this.#retryAtMs) return;
    this.#isAsking = true;
    this.#ask(followed)
      .catch((error: unknown) => {
        if (!(error instanceof UnreachableError)) throw error;
        this.#closeStream();
        this.#pause(retryMs * Math.max(1, followed / 2));
      })
      .finally(() => (this.#isAsking = false));
  }

  /** Returns the events from before the first request (`past`) or after it (`live`), with times on our clock. */
  take(which: 'past' | 'live'): readonly TraceLine[] {
    const events = which === 'past' ? this.#past : this.#events;
    if (which === 'past') this.#past = [];
    else this.#events = [];
    const offsetMs = this.#clock.ms;
    const nowMs = eventTimeMs();
    return events.map(({ atMs, event }) => ({
      member: this.member,
      // A member with a wrong clock must not push everyone else's events into the future.
      atMs: Math.min(atMs - offsetMs, nowMs),
      clock: { atMs, offsetMs },
      event,
    }));
  }

  /** Call this when the member disconnects. */
  disconnect(): void {
    this.#disconnections += 1;
    this.#isLive = false;
    this.#pause(0);
    this.#closeStream();
  }

  #pause(wantedMs: number): void {
    this.#pauseMs = Math.min(longestPauseMs, wantedMs);
    this.#retryAtMs = performance.now() + this.#pauseMs;
  }

  #closeStream(): void {
    this.#stream?.close();
    this.#stream = null;
  }

  async #ask(followed: number): Promise<void> {
    const before = this.#disconnections;
    for (let answers = 0; answers < maxPastEvents / maxPastEventsInAnswer; answers += 1) {
      const stream = this.#stream ?? (await this.#network.watch(this.member));
      if (this.#disconnections !== before) return stream.close();
      this.#stream = stream;
      const askedAtMs = eventTimeMs();
      const answer = await stream.ask(encodeTraceAsk({ afterMs: this.#lastEventMs }), decodeTraceAnswer);
      if (this.#disconnections !== before) return;
      this.#clock.add(askedAtMs, answer.sentAtMs, answer.heldMs, eventTimeMs());
      const tripMs = Math.max(0, eventTimeMs() - askedAtMs - answer.heldMs);
      this.#shortestTripMs = Math.min(this.#shortestTripMs, tripMs);
      this.#pause((tripMs - this.#shortestTripMs - calmQueueMs) * followed);
      this.#lastEventMs = answer.events.at(-1)?.atMs ?? this.#lastEventMs;
      if (!answer.isPast) {
        this.#events.push(...answer.events);
        this.#isLive = true;
        return;
      }
      this.#past.push(...answer.events.slice(0, maxPastEventsInAnswer));
    }
    throw new UnreachableError('The member sent too many events.');
  }
}
