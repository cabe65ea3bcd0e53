/** The apps that we know about, by mDNS instance name. Times are from `performance.now()`. */
export interface KnownInstances {
  readonly self: string;
  /** Returns this app, followed by the apps whose answers arrived after `sinceMs`. */
  heardSince(sinceMs: number): ReadonlySet<string>;
  /** Returns this app, followed by the apps whose answers it does not need. */
  known(): ReadonlySet<string>;
  /** Whether the user may be waiting for another laptop to appear. */
  isSearching(): boolean;
}

export interface PacedSender {
  query(known: ReadonlySet<string>): void;
  answer(): void;
}

/** Shortest time between two queries (section 5.2), and between two answers (section 6). */
const minPauseMs = 1_000;
const searchingPauseMs = 8_000;
const longestPauseMs = 64_000;
/** The first three queries ignore previously known apps, because the first couple may be lost. */
const beginningMs = 5_000;
/** The intervals between announcements (section 8.3). */
const announcementPausesMs = [1_000, 2_000];
/** Apps that react to the same event must not send at the same moment (sections 5.2 and 6). */
const delay = { minMs: 20, maxMs: 120 };
/** Answers are spread over this much time per known app, so that even a crowded network sees only about 20 per second. */
const answerSlotMs = 50;
/** Caps the answer delay, so that a new laptop finds all the others within 3 s. */
const maxAnswerDelayMs = 2_000;
/** An app that has just queried gets a head start for the next query. Wi-Fi can delay multicast by up to 300 ms. */
const headStart = { minMs: 500, maxMs: 2_500 };

/** Schedules this app's queries and answers on one interface. Section numbers refer to RFC 6762. */
export class MdnsScheduler {
  readonly #sender: PacedSender;
  readonly #apps: KnownInstances;
  /** Null if this app does not send queries on this interface. */
  #queryTimer: NodeJS.Timeout | null = null;
  #beganAtMs = -Infinity;
  #pauseMs = 0;
  /** When this app last sent a query, or saw an equivalent one from another app. */
  #askedAtMs = -Infinity;
  #pendingAnswer: { readonly timer: NodeJS.Timeout; readonly atMs: number } | null = null;
  #answeredAtMs = -Infinity;
  #announcementPausesMs: number[] = [];

  constructor(sender: PacedSender, apps: KnownInstances) {
    this.#sender = sender;
    this.#apps = apps;
  }

  /** Queries everyone, then repeats with backoff. Call this when the laptop may have changed networks. */
  beginAsking(): void {
    this.#beganAtMs = performance.now();
    this.#pauseMs = 0;
    this.#planQuery(this.#soonestQueryMs());
  }

  /** Sends one extra query as soon as possible, without resetting the backoff. */
  askOnce(): void {
    if (this.#queryTimer === null) return;
    clearTimeout(this.#queryTimer);
    this.#queryTimer = setTimeout(() => {
      this.#ask();
      this.#planQuery(Math.min(this.#pauseMs, searchingPauseMs) + randomMs(delay));
    }, this.#soonestQueryMs());
  }

  /** Announces this app's addresses without waiting for a query. */
  announce(): void {
    this.#announcementPausesMs = [...announcementPausesMs];
    this.#planAnswer(0);
  }

  /** @param known the apps that the sender of the query knows */
  onQuery(known: readonly string[]): void {
    const crowdMs = Math.min(maxAnswerDelayMs, answerSlotMs * this.#apps.known().size);
    // Known-answer suppression (section 7.1).
    if (!known.includes(this.#apps.self) && this.#pendingAnswer === null) {
      const delayMs = randomMs({ minMs: delay.minMs, maxMs: Math.max(delay.maxMs, crowdMs) });
      this.#planAnswer(Math.max(delayMs, this.#answeredAtMs + crowdMs - performance.now()));
    }
    // Duplicate question suppression (section 7.3): skip our own query if this one will trigger all the answers we
    // need.
    if (this.#queryTimer === null) return;
    const ownKnown = this.#known();
    if (!known.every((name) => ownKnown.has(name))) return;
    this.#askedAtMs = performance.now();
    this.#planNextQuery(randomMs(headStart));
  }

  stop(): void {
    clearTimeout(this.#queryTimer ?? undefined);
    clearTimeout(this.#pendingAnswer?.timer);
  }

  #known(): ReadonlySet<string> {
    const isBeginning = performance.now() - this.#beganAtMs < beginningMs;
    return isBeginning ? this.#apps.heardSince(this.#beganAtMs) : this.#apps.known();
  }

  #soonestQueryMs(): number {
    return Math.max(0, this.#askedAtMs + minPauseMs - performance.now()) + randomMs(delay);
  }

  #ask(): void {
    this.#askedAtMs = performance.now();
    this.#sender.query(this.#known());
  }

  #planNextQuery(delayMs: number): void {
    this.#pauseMs = Math.min(longestPauseMs, Math.max(minPauseMs, 2 * this.#pauseMs));
    this.#planQuery(Math.min(this.#pauseMs, searchingPauseMs) + delayMs);
  }

  #planQuery(inMs: number): void {
    clearTimeout(this.#queryTimer ?? undefined);
    this.#queryTimer = setTimeout(() => this.#onQueryTimer(), inMs);
  }

  /** Fires several times during a long backoff, because the user may start looking for laptops at any moment. */
  #onQueryTimer(): void {
    const silentMs = performance.now() - this.#askedAtMs;
    const dueInMs = (this.#apps.isSearching() ? Math.min(this.#pauseMs, searchingPauseMs) : this.#pauseMs) - silentMs;
    if (dueInMs > 0) return this.#planQuery(Math.min(this.#pauseMs, searchingPauseMs));
    this.#ask();
    this.#planNextQuery(randomMs(delay));
  }

  /**
   * An answer that would come too soon is delayed rather than dropped, because the querier may have started after the
   * last one.
   */
  #planAnswer(inMs: number): void {
    const nowMs = performance.now();
    const atMs = Math.max(nowMs + inMs, this.#answeredAtMs + minPauseMs + delay.minMs);
    if (this.#pendingAnswer !== null && this.#pendingAnswer.atMs <= atMs) return;
    clearTimeout(this.#pendingAnswer?.timer);
    this.#pendingAnswer = { atMs, timer: setTimeout(() => this.#answer(), atMs - nowMs) };
  }

  #answer(): void {
    this.#pendingAnswer = null;
    this.#answeredAtMs = performance.now();
    this.#sender.answer();
    const pauseMs = this.#announcementPausesMs.shift();
    if (pauseMs !== undefined) this.#planAnswer(pauseMs);
  }
}

function randomMs({ minMs, maxMs }: { readonly minMs: number; readonly maxMs: number }): number {
  return minMs + Math.random() * (maxMs - minMs);
}
