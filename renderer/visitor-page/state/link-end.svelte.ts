import { visitWarningMs } from '../../../src/api/visits/visitor.ts';
import type { LinkStorage } from './link-storage.ts';

/** The timers of a phone stand still while its screen is off, so the page looks at the clock. */
const checkMs = 1_000;

/** The end of the link, as the host has last announced it. The host may have moved it since. */
export class LinkEnd {
  readonly #storage: LinkStorage;
  readonly #timer = setInterval(() => (this.#nowMs = Date.now()), checkMs);
  #atMs = $state(Infinity);
  #nowMs = $state(Date.now());

  constructor(storage: LinkStorage) {
    this.#storage = storage;
    this.#atMs = Number(storage.getItem('expires') ?? Infinity);
  }

  /** By the clock of this device. */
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
