import type { MemberId } from '../../../raft/types.ts';
import type { KnownInstances } from './scheduler.ts';
import { instanceName, knownAnswerLifetimeMs } from './packets.ts';

/** What mDNS needs to know about the laptops that we have already found. */
export interface ConnectedApps {
  connected(): Iterable<MemberId>;
  /** Whether the user may be waiting for another laptop to appear. */
  isSearching(): boolean;
}

const maxHeard = 500;
/** An observation ends this long after the last call of `observe`. */
const observedForMs = 3_000;
/** While observing, known answers expire faster than the query interval, so that every app responds. */
const observedKnownForMs = 4_000;

/**
 * The apps that need not answer a query: those that answered recently, and connected ones, which report their own
 * changes.
 */
export class KnownApps implements KnownInstances {
  readonly self: string;
  readonly #apps: ConnectedApps;
  readonly #heardAtMs = new Map<string, number>();
  #observedAtMs = -Infinity;

  constructor(self: MemberId, apps: ConnectedApps) {
    this.self = instanceName(self);
    this.#apps = apps;
  }

  heard(peer: MemberId): void {
    const name = instanceName(peer);
    this.#heardAtMs.delete(name);
    this.#heardAtMs.set(name, performance.now());
    for (const oldest of this.#heardAtMs.keys()) {
      if (this.#heardAtMs.size <= maxHeard) break;
      this.#heardAtMs.delete(oldest);
    }
  }

  /** Lets an app that has said goodbye answer the next query, in case it returns. */
  forget(instance: string): void {
    this.#heardAtMs.delete(instance);
  }

  /** Makes every app answer our queries for the next few seconds. */
  observe(): void {
    this.#observedAtMs = performance.now();
  }

  heardSince(sinceMs: number): Set<string> {
    const names = new Set([this.self]);
    for (const [name, atMs] of this.#heardAtMs) if (atMs >= sinceMs) names.add(name);
    return names;
  }

  known(): ReadonlySet<string> {
    if (this.#isObserved()) return this.heardSince(performance.now() - observedKnownForMs);
    const names = this.heardSince(performance.now() - knownAnswerLifetimeMs);
    for (const peer of this.#apps.connected()) names.add(instanceName(peer));
    return names;
  }

  isSearching(): boolean {
    return this.#isObserved() || this.#apps.isSearching();
  }

  #isObserved(): boolean {
    return performance.now() - this.#observedAtMs < observedForMs;
  }
}
