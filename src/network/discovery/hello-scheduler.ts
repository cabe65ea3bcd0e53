import type { MemberId } from '../../raft/types.ts';

/** Connects to a peer and says hello. Resolves with false if this failed. */
export type SendHello = (peer: MemberId, signal: AbortSignal) => Promise<boolean>;

const maxRunning = 16;
const maxPeers = 500;
const attemptsPerRequest = 3;
const longestPauseMs = 30_000;

interface PlannedGreeting {
  /** 0 if no hello is wanted. Past failures still affect the next request's backoff. */
  attemptsLeft: number;
  wantedAtMs: number;
  failures: number;
  /** Backoff after failures. */
  notBeforeMs: number;
}

/** Schedules outgoing hellos, limiting their concurrency and retrying failures. */
export class HelloScheduler {
  readonly #greet: SendHello;
  readonly #planned = new Map<MemberId, PlannedGreeting>();
  readonly #running = new Map<MemberId, AbortController>();
  #timer: NodeJS.Timeout | undefined;
  #isPaused = false;

  constructor(greet: SendHello) {
    this.#greet = greet;
  }

  /**
   * Sends a hello after `delayMs`, unless `exchanged` is called first. If there are several requests, the earliest
   * wins.
   */
  request(peer: MemberId, delayMs = 0): void {
    if (this.#isPaused) return;
    const planned = this.#planned.get(peer) ?? { attemptsLeft: 0, wantedAtMs: 0, failures: 0, notBeforeMs: 0 };
    planned.wantedAtMs = Math.min(
      performance.now() + delayMs,
      planned.attemptsLeft > 0 ? planned.wantedAtMs : Infinity,
    );
    planned.attemptsLeft = attemptsPerRequest;
    this.#planned.delete(peer);
    this.#planned.set(peer, planned);
    for (const oldest of this.#planned.keys()) {
      if (this.#planned.size <= maxPeers) break;
      this.#planned.delete(oldest);
    }
    this.#runDue();
  }

  /** Called when hellos have been exchanged with `peer`, whichever side initiated. */
  exchanged(peer: MemberId): void {
    this.#planned.delete(peer);
  }

  /** Cancels the attempt to reach `peer`, and forgets its failures. */
  cancel(peer: MemberId): void {
    this.#planned.delete(peer);
    this.#running.get(peer)?.abort();
    this.#running.delete(peer);
  }

  forgetFailures(): void {
    for (const planned of this.#planned.values()) Object.assign(planned, { failures: 0, notBeforeMs: 0 });
    this.#runDue();
  }

  /** Pausing cancels all hellos, and new requests are ignored while paused. */
  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    if (!isPaused) return;
    clearTimeout(this.#timer);
    for (const peer of [...this.#planned.keys(), ...this.#running.keys()]) this.cancel(peer);
  }

  #runDue(): void {
    clearTimeout(this.#timer);
    const nowMs = performance.now();
    let nextAtMs = Infinity;
    for (const [peer, planned] of this.#planned) {
      if (this.#running.size >= maxRunning) return;
      if (planned.attemptsLeft === 0 || this.#running.has(peer)) continue;
      const atMs = Math.max(planned.wantedAtMs, planned.notBeforeMs);
      if (atMs <= nowMs) void this.#run(peer, planned);
      else nextAtMs = Math.min(nextAtMs, atMs);
    }
    if (nextAtMs !== Infinity) this.#timer = setTimeout(() => this.#runDue(), nextAtMs - nowMs);
  }

  async #run(peer: MemberId, planned: PlannedGreeting): Promise<void> {
    const attempt = new AbortController();
    this.#running.set(peer, attempt);
    planned.attemptsLeft -= 1;
    const isExchanged = await this.#greet(peer, attempt.signal);
    if (attempt.signal.aborted) return;
    this.#running.delete(peer);
    if (!isExchanged) {
      planned.failures += 1;
      planned.notBeforeMs = performance.now() + Math.min(longestPauseMs, 500 * 2 ** planned.failures);
    } else if (this.#planned.get(peer) === planned) {
      this.#planned.delete(peer);
    }
    this.#runDue();
  }
}
