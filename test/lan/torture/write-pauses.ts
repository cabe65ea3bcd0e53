import { CallError } from '../../support/members/harness.ts';
import type { Clients } from '../support/clients.ts';
import { StarvationMeter, type Starvation } from '../support/cpu-starvation.ts';
import type { Laptop } from '../support/lan.ts';

const sampleMs = 25;
const probeAfterMs = 200;

/** A period in which nothing was committed. */
export interface Pause {
  readonly durationMs: number;
  /** A `performance.now()` timestamp. */
  readonly endedAtMs: number;
  readonly starvation: Starvation;
  /**
   * The state of each available member at the end of the pause: `leader 5/12` is the leader in term 5 with commit index
   * 12.
   */
  readonly members: Readonly<Record<string, string>>;
}

export interface LongestPauses {
  readonly ofWrites: Pause | null;
  /** The longest time without a committed line. */
  readonly ofLinesMs: number;
}

/**
 * Measures the longest write pauses during which a majority of voters was available and connected.
 *
 * After a leader change, a client's line may be in a draft, which is only merged once typing pauses. If that is the
 * only client left, nobody is trying to write. So whenever lines stop committing, probes set a register on each
 * available laptop.
 */
export class WritePauses {
  readonly #laptops: readonly Laptop[];
  readonly #clients: Clients;
  readonly #isAvailable: (laptop: Laptop) => boolean;
  readonly #timer: NodeJS.Timeout;
  readonly #starvation: StarvationMeter;
  readonly #probed = new Set<Laptop>();
  #lineAtMs = performance.now();
  #probeAtMs = -Infinity;
  #longest: Pause | null = null;
  #longestOfLinesMs = 0;

  constructor(laptops: readonly Laptop[], clients: Clients, isAvailable: (laptop: Laptop) => boolean) {
    this.#laptops = laptops;
    this.#clients = clients;
    this.#isAvailable = isAvailable;
    this.#starvation = new StarvationMeter(laptops);
    this.#timer = setInterval(() => this.#sample(), sampleMs);
  }

  stop(): LongestPauses {
    clearInterval(this.#timer);
    this.#starvation.stop();
    return { ofWrites: this.#longest, ofLinesMs: this.#longestOfLinesMs };
  }

  #sample(): void {
    const nowMs = performance.now();
    if (!this.#isMajorityConnected()) {
      this.#lineAtMs = nowMs;
      return;
    }
    this.#lineAtMs = Math.max(this.#lineAtMs, this.#clients.committedAtMs);
    this.#longestOfLinesMs = Math.max(this.#longestOfLinesMs, Math.round(nowMs - this.#lineAtMs));
    const sinceMs = Math.max(this.#lineAtMs, this.#probeAtMs);
    const durationMs = Math.round(nowMs - sinceMs);
    if (durationMs > probeAfterMs) for (const laptop of this.#laptops) void this.#probe(laptop);
    if (durationMs <= (this.#longest?.durationMs ?? 0)) return;
    const starvation = this.#starvation.since(sinceMs);
    this.#longest = { durationMs, endedAtMs: nowMs, starvation, members: this.#states() };
  }

  async #probe(laptop: Laptop): Promise<void> {
    if (this.#probed.has(laptop) || !this.#isAvailable(laptop)) return;
    this.#probed.add(laptop);
    try {
      await laptop.member.call('registers.set', { name: 'probe', value: '' });
      this.#probeAtMs = performance.now();
    } catch (error) {
      if (!(error instanceof CallError)) throw error;
    } finally {
      this.#probed.delete(laptop);
    }
  }

  #isMajorityConnected(): boolean {
    const voters = currentVoters(this.#laptops);
    const available = this.#laptops.filter((laptop) => this.#isAvailable(laptop) && voters.has(laptop.id));
    return available.some((laptop) => {
      const connected = linesOf(laptop)
        .filter(({ connected }) => connected)
        .map(({ member }) => member);
      const reachable = available.filter((other) => other === laptop || connected.includes(other.id));
      return 2 * reachable.length > voters.size;
    });
  }

  #states(): Record<string, string> {
    const available = this.#laptops.filter((laptop) => this.#isAvailable(laptop));
    return Object.fromEntries(
      available.map(({ name, member: { status } }) => {
        const { role, term, commitIndex } = status.cluster ?? { role: 'no member', term: 0, commitIndex: 0 };
        return [name, `${role} ${term}/${commitIndex}`];
      }),
    );
  }
}

/** The voters according to the member with the highest commit index, even if that member has since exited. */
export function currentVoters(laptops: readonly Laptop[]): ReadonlySet<string> {
  const latest = laptops.reduce((best, laptop) => (commitIndexOf(laptop) > commitIndexOf(best) ? laptop : best));
  return new Set(
    linesOf(latest)
      .filter(({ vote }) => vote)
      .map(({ member }) => member),
  );
}

const commitIndexOf = ({ member }: Laptop): number => member.status.cluster?.commitIndex ?? 0;
const linesOf = ({ member }: Laptop) => member.status.cluster?.members ?? [];
