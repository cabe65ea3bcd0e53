import { memberIn, type ClusterState, type RecordedLine } from './cluster-state.ts';

export const measures = ['majority', 'commands', 'elections', 'disk'] as const;
export type Measure = (typeof measures)[number];

/** Durations are in milliseconds. A value is null if nothing was measured. */
export interface Series {
  /** The start of each bar. */
  readonly timesMs: number[];
  readonly values: (number | null)[];
  /** The mean duration, the peak command rate, or the number of elections. */
  readonly summary: number | null;
}

interface Sum {
  total: number;
  count: number;
}

const maxBars = 40;
/** A leader without a majority steps down before this many appends are pending. */
const maxWaiting = 1_000;
/** A large group reports the last commands before a pause together with their commit, so the gap is not a real latency. */
export const togetherMs = 0.02;

/** Computes the charts' data from all members' events. */
export class Measurements {
  /** Keyed by Unix time in seconds. */
  readonly #sums: Record<Measure, Map<number, Sum>> = {
    majority: new Map(),
    commands: new Map(),
    elections: new Map(),
    disk: new Map(),
  };
  /** The uncommitted commands of each leader. */
  readonly #waiting = new Map<string, { readonly atMs: number; readonly to: number; readonly count: number }[]>();
  readonly #electionTerms = new Set<number>();

  add({ member, atMs, event }: RecordedLine, state: ClusterState): void {
    if (event.type === 'stored') this.#count('disk', atMs, event.tookMs);
    else if (event.type === 'role' || event.type === 'state') {
      this.#waiting.set(member, []);
      if (event.role !== 'candidate' || this.#electionTerms.has(event.term)) return;
      this.#electionTerms.add(event.term);
      this.#count('elections', atMs, 1);
    } else if (event.type === 'appended' && event.kind === 'command' && memberIn(state, member)?.role === 'leader') {
      const waiting = this.#waiting.get(member) ?? [];
      if (waiting.length < maxWaiting)
        waiting.push({ atMs, to: event.to, count: Math.max(1, event.to - event.from + 1) });
    } else if (event.type === 'committed') {
      const waiting = this.#waiting.get(member) ?? [];
      for (let [first] = waiting; first !== undefined && first.to <= event.index; [first] = waiting) {
        waiting.shift();
        if (atMs - first.atMs > togetherMs) this.#count('majority', atMs, atMs - first.atMs, first.count);
        this.#count('commands', atMs, 1, first.count);
      }
    }
  }

  series(measure: Measure, fromMs: number, toMs: number): Series {
    const barSeconds = Math.max(1, Math.ceil((toMs - fromMs) / 1_000 / maxBars));
    const first = Math.floor(fromMs / 1_000);
    const bars = Array.from({ length: maxBars + 1 }, (): Sum => ({ total: 0, count: 0 }));
    const all = { total: 0, count: 0 };
    let peak = 0;
    for (const [second, sum] of this.#sums[measure]) {
      const bar = bars[Math.floor((second - first) / barSeconds)];
      if (bar === undefined) continue;
      addTo(bar, sum);
      addTo(all, sum);
      peak = Math.max(peak, sum.total);
    }
    const timesMs = bars.map((_, bar) => (first + bar * barSeconds) * 1_000);
    if (measure === 'elections') return { timesMs, values: bars.map(({ total }) => total), summary: all.total };
    if (measure !== 'commands') return { timesMs, values: bars.map(meanOf), summary: meanOf(all) };
    const values = bars.map(({ total }) => total / barSeconds);
    return { timesMs, values, summary: all.count === 0 ? null : peak };
  }

  #count(measure: Measure, atMs: number, value: number, count = 1): void {
    const second = Math.floor(atMs / 1_000);
    const sum = this.#sums[measure].get(second) ?? { total: 0, count: 0 };
    this.#sums[measure].set(second, sum);
    addTo(sum, { total: value * count, count });
  }
}

function addTo(sum: Sum, { total, count }: Sum): void {
  sum.total += total;
  sum.count += count;
}

const meanOf = ({ total, count }: Sum): number | null => (count === 0 ? null : total / count);
