import { visitWarningMs } from '../../../src/api/visits/visitor.ts';
import type { LinkStorage } from './link-storage.ts';

/** Poll the clock, because a phone suspends timers while its screen is off. */
const checkMs = 1_000;

/** The link's expiry, as last announced by the host, which may have extended it since. */
export class LinkExpiry {
  readonly #storage: LinkStorage;
  readonly #timer = setInterval(() => (this.#nowMs = Date.now()), checkMs);
  #atMs = $state(Infinity);
  #nowMs = $state(Date.now());

  constructor(storage: LinkStorage) {
    this.#storage = storage;
    this.#atMs = Number(storage.getItem('expires') ?? Infinity);
  }

  /** According to this device's clock. */
  get atMs(): number {
    return this.#atMs;
  }

  get isNear(): boolean {
    return this.#atMs - this.#nowMs <= visitWarningMs;
  }

  get hasPassed(): boolean {
    return this.#atMs <= this.#nowMs;
  }

  announced(expiresInMs: number): void {
    this.#atMs = Date.now() + expiresInMs;
    this.#storage.setItem('expires', String(this.#atMs));
  }

  stop(): void {
    clearInterval(this.#timer);
  }
}
