import type { DurationMetrics } from '../../../api/cluster/metrics.ts';

/**
 * The histogram's bucket boundaries, which cover everything from a fast disk or wired network to a leader that has lost
 * its majority.
 */
const upperBoundsMs = [0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000];

/** A Prometheus-style histogram of durations. */
export class DurationHistogram {
  readonly #counts = upperBoundsMs.map(() => 0);
  #count = 0;
  #totalMs = 0;

  /** @param count the number of samples with this duration */
  add(durationMs: number, count = 1): void {
    this.#count += count;
    this.#totalMs += durationMs * count;
    const bucket = upperBoundsMs.findIndex((upToMs) => durationMs <= upToMs);
    if (bucket !== -1) this.#counts[bucket] = (this.#counts[bucket] ?? 0) + count;
  }

  report(): DurationMetrics {
    let sum = 0;
    const buckets = upperBoundsMs.map((upToMs, at) => ({ upToMs, count: (sum += this.#counts[at] ?? 0) }));
    return { count: this.#count, totalMs: this.#totalMs, buckets };
  }
}
