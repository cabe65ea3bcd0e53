/** The apps that this one knows, by their names in mDNS. Times are on the clock of `performance`. */
export interface Acquaintances {
  readonly self: string;
  /** Returns this app, followed by the apps whose answers arrived after `sinceMs`. */
  heardSince(sinceMs: number): ReadonlySet<string>;
  /** Returns this app, followed by the apps whose answers it does not need. */
  known(): ReadonlySet<string>;
  /** True while a person may wait for another laptop to appear. */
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
/** Earlier knowledge does not count during the first three queries, because the first ones may be lost. */
const beginningMs = 5_000;
/** Pauses between the announcements (section 8.3). Earlier releases dial only at an announcement after 1.5 s. */
const announcementPausesMs = [1_000, 2_000];
/** Apps that react to the same event must not send at the same moment (sections 5.2 and 6). */
const delay = { minMs: 20, maxMs: 120 };
/** A crowd spreads its answers over this time for each app, so that about 20 are sent per second. */
const answerSlotMs = 50;
/** A new laptop must find each other one within 3 s. */
const maxAnswerDelayMs = 2_000;
/** After the query of another app, that app gets a head start for the next one. Wi-Fi delays multicast by up to 300 ms. */
const headStart = { minMs: 500, maxMs: 2_500 };

/** Decides when this app asks and answers on one interface. Sections are those of RFC 6762. */
export class MdnsPace {
  readonly #sender: PacedSender;
  readonly #apps: Acquaintances;
  /** Null: this app does not ask on this interface. */
  #queryTimer: NodeJS.Timeout | null = null;
  #beganAtMs = -Infinity;
  #pauseMs = 0;
  /** The last query of this app, or of another one that asked the same. */
  #askedAtMs = -Infinity;
  #pendingAnswer: { readonly timer: NodeJS.Timeout; readonly atMs: number } | null = null;
  #answeredAtMs = -Infinity;
  #announcementPausesMs: number[] = [];

  constructor(sender: PacedSender, apps: Acquaintances) {
    this.#sender = sender;
    this.#apps = apps;
  }

  /** Asks everyone, and then again with growing pauses. Call this when the network may be another one. */
  beginAsking(): void {
    this.#beganAtMs = performance.now();
    this.#pauseMs = 0;
    this.#planQuery(this.#soonestQueryMs());
  }

  /** Sends one additional query as soon as possible, and keeps the pauses. */
  askOnce(): void {
    if (this.#queryTimer === null) return;
    clearTimeout(this.#queryTimer);
    this.#queryTimer = setTimeout(() => {
      this.#ask();
      this.#planQuery(Math.min(this.#pauseMs, searchingPauseMs) + randomMs(delay));
    }, this.#soonestQueryMs());
  }

  /** Tells everyone the addresses of this app, without a query. */
  announce(): void {
    this.#announcementPausesMs = [...announcementPausesMs];
    this.#planAnswer(0);
  }

  /** @param known the apps that the sender of the query knows */
  onQuery(known: readonly string[]): void {
    const crowdMs = Math.min(maxAnswerDelayMs, answerSlotMs * this.#apps.known().size);
    // Section 7.1: a known answer is not sent.
    if (!known.includes(this.#apps.self) && this.#pendingAnswer === null) {
      const delayMs = randomMs({ minMs: delay.minMs, maxMs: Math.max(delay.maxMs, crowdMs) });
      this.#planAnswer(Math.max(delayMs, this.#answeredAtMs + crowdMs - performance.now()));
    }
    // Section 7.3: the query replaces the own one if it causes all answers that this app needs.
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

  /** Runs several times during a long pause, because a search can begin at any time. */
  #onQueryTimer(): void {
    const silentMs = performance.now() - this.#askedAtMs;
    const dueInMs = (this.#apps.isSearching() ? Math.min(this.#pauseMs, searchingPauseMs) : this.#pauseMs) - silentMs;
    if (dueInMs > 0) return this.#planQuery(Math.min(this.#pauseMs, searchingPauseMs));
    this.#ask();
    this.#planNextQuery(randomMs(delay));
  }

  /** An answer that would come too early waits, because the asker may have started after the last one. */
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
