import type { BenchResults } from './bench-results.ts';

export interface BenchOptions {
  /** `etcd`, or another built checkout: measured in the same run for comparison. */
  readonly against: string | null;
  /** The number of measurements, or null for the benchmark's default. */
  readonly rounds: number | null;
  /** The duration of one measurement, or null for the benchmark's default. */
  readonly seconds: number | null;
  /** The latency to add to each fsync, if any. */
  readonly syncMs: number | null;
  /** The file to measure with, for benchmarks that need one. */
  readonly file: string | null;
  /** For `class`: the group sizes, the size of the Wi-Fi group, and the parts to run. Null selects the default. */
  readonly members: readonly number[] | null;
  readonly wifiMembers: number | null;
  readonly parts: readonly string[] | null;
  /** For `organize` and `soak`: the number of notes, or null for the default. */
  readonly notes: number | null;
  /**
   * For `soak`: the number of edits on the member, and of keystrokes and note switches in the window. Null selects the
   * default.
   */
  readonly edits: number | null;
  readonly keys: number | null;
  readonly changes: number | null;
  /** For `features`: the seed of the generated inputs, or null for a new one. */
  readonly seed: number | null;
}

export interface Report {
  readonly figures: BenchResults;
  /** Lines that explain the figures. */
  readonly remarks?: readonly string[];
  /** Makes the command exit with status 1. */
  readonly hasFailed?: boolean;
}
