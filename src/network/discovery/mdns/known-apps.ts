import type { MemberId } from '../../../raft/types.ts';
import type { Acquaintances } from './pace.ts';
import { instanceName, knownForMs } from './packets.ts';

/** The laptops that this one has found, as far as mDNS needs to know them. */
export interface ConnectedApps {
  connected(): Iterable<MemberId>;
  /** True while a person may wait for another laptop to appear. */
  isSearching(): boolean;
}

const maxHeard = 500;
/** An observation ends this long after the last call of `observe`. */
const observedForMs = 3_000;
/** During an observation, an app is known for less than the pause between two queries. */
const observedKnownForMs = 4_000;

/** The apps that need not answer a query: those that answered lately, and connected ones, which report their own changes. */
export class KnownApps implements Acquaintances {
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

  /** Makes all apps answer the queries of the next seconds. */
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
    const names = this.heardSince(performance.now() - knownForMs);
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
