import { isIP } from 'node:net';
import { reasonOf, UnreachableError } from '../errors.ts';
import { timeout } from '../shared/timeout.ts';

export interface DialTimeouts {
  /** The per-address timeout in each round. Only addresses that timed out are redialled. */
  readonly eachMs: readonly number[];
  readonly totalMs: number;
}

/** For dials that will be retried soon anyway. */
export const shortDialTimeouts: DialTimeouts = { eachMs: [1_000], totalMs: 5_000 };

/**
 * For dials that the user is waiting on. TCP takes a second to retransmit a lost packet, and a busy laptop takes
 * longer.
 */
export const longDialTimeouts: DialTimeouts = { eachMs: [1_000, 4_000], totalMs: 9_000 };

/** Returns the extra time to allow for resolving a host name. Hotel and VPN DNS servers can take seconds. */
export const lookupMsFor = (host: string | null): number => (host === null || isIP(host) !== 0 ? 0 : 4_000);

/** The handshake timeout once TCP has connected. Redialling would only add to a busy laptop's load. */
const handshakeMs = 4_000;

/** The delay before dialling the next address. A failure cuts it short. */
const pausesMs = {
  /** The best address usually works, in which case no others are dialled. */
  afterFirst: 200,
  afterOthers: 50,
  /** The handshake will probably succeed, but some firewalls accept every connection and stay silent. */
  afterReached: 500,
} as const;

/** Dials one address. Calls `onReached` when TCP has connected. */
type DialOne<Address, Connection> = (
  address: Address,
  signal: AbortSignal,
  onReached: () => void,
) => Promise<Connection>;

interface DialAttempt {
  readonly cancel: AbortController;
  isReached: boolean;
}

/** Dials a peer's addresses concurrently with staggered starts, like Happy Eyeballs (RFC 8305). */
export class DialRace<Address, Connection> {
  readonly #waiting: Address[];
  readonly #dial: DialOne<Address, Connection>;
  readonly #timeouts: DialTimeouts;
  readonly #lookupMsOf: (address: Address) => number;
  readonly #running = new Set<DialAttempt>();
  readonly #reasons = new Set<string>();
  #pause: NodeJS.Timeout | undefined;
  #finish: (connection: Connection | null) => void = () => undefined;

  /** @param addresses best first */
  constructor(
    addresses: readonly Address[],
    dial: DialOne<Address, Connection>,
    timeouts: DialTimeouts,
    lookupMsOf: (address: Address) => number = () => 0,
  ) {
    this.#waiting = [...addresses];
    this.#dial = dial;
    this.#timeouts = timeouts;
    this.#lookupMsOf = lookupMsOf;
  }

  /**
   * Returns the first connection to succeed, and cancels the other dials.
   *
   * @throws UnreachableError listing why the addresses failed
   */
  async run(signal: AbortSignal): Promise<Connection> {
    if (signal.aborted) throw new UnreachableError('no answer');
    const all = timeout(signal, this.#timeouts.totalMs);
    all.signal.addEventListener('abort', () => this.#cancel(this.#running));
    const connection = await new Promise<Connection | null>((resolve) => {
      this.#finish = resolve;
      this.#startNext(pausesMs.afterFirst);
    });
    all.clear();
    this.#cancel(this.#running);
    if (connection === null) throw new UnreachableError([...this.#reasons].join('; ') || 'no answer');
    return connection;
  }

  /**
   * Gives up on unresponsive addresses, because the peer has dialled us. Handshakes in progress continue: if both sides
   * cancelled theirs, there might be no connection left.
   */
  giveWay(): void {
    this.#cancel([...this.#running].filter(({ isReached }) => !isReached));
  }

  #cancel(attempts: Iterable<DialAttempt>): void {
    clearTimeout(this.#pause);
    this.#waiting.length = 0;
    for (const { cancel } of attempts) cancel.abort();
  }

  #startNext(pauseMs: number = pausesMs.afterOthers): void {
    const address = this.#waiting.shift();
    this.#pauseFor(pauseMs);
    if (address !== undefined) void this.#attempt(address);
    else if (this.#running.size === 0) this.#finish(null);
  }

  #pauseFor(pauseMs: number): void {
    clearTimeout(this.#pause);
    if (this.#waiting.length > 0) this.#pause = setTimeout(() => this.#startNext(), pauseMs);
  }

  async #attempt(address: Address): Promise<void> {
    const attempt: DialAttempt = { cancel: new AbortController(), isReached: false };
    this.#running.add(attempt);
    const connection = await this.#dialInRounds(address, attempt);
    this.#running.delete(attempt);
    if (connection === null) this.#startNext();
    else this.#finish(connection);
  }

  async #dialInRounds(address: Address, attempt: DialAttempt): Promise<Connection | null> {
    for (const limitMs of this.#timeouts.eachMs) {
      using timed = timeout(attempt.cancel.signal, limitMs + this.#lookupMsOf(address));
      try {
        return await this.#dial(address, timed.signal, () => {
          attempt.isReached = true;
          timed.restart(handshakeMs);
          this.#pauseFor(pausesMs.afterReached);
        });
      } catch (error) {
        this.#reasons.add(timed.signal.aborted ? 'no answer in time' : reasonOf(error));
        if (!timed.signal.aborted || attempt.cancel.signal.aborted) break;
      }
    }
    return null;
  }
}
