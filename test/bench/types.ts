import type { Figures } from './figures.ts';

export interface BenchOptions {
  /** `etcd`, or another built checkout: measured in the same run for comparison. */
  readonly against: string | null;
  /** The number of measurements. Null: the default of the benchmark. */
  readonly rounds: number | null;
  /** The duration of one measurement. Null: the default of the benchmark. */
  readonly seconds: number | null;
  /** The time that is added to each sync. Null: none. */
  readonly syncMs: number | null;
  /** The file to measure with, for benchmarks that need one. */
  readonly file: string | null;
  /** For `class`: the sizes of the groups, the size of the group on the Wi-Fi, and the parts to run. Null: the default. */
  readonly members: readonly number[] | null;
  readonly wifiMembers: number | null;
  readonly parts: readonly string[] | null;
  /** For `organize` and `soak`: the number of notes. Null: the default. */
  readonly notes: number | null;
  /** For `soak`: the edits of the member, and the keys and the changes of the note in the window. Null: the default. */
  readonly edits: number | null;
  readonly keys: number | null;
  readonly changes: number | null;
}

export interface Report {
  readonly figures: Figures;
  /** Lines that explain the figures. */
  readonly remarks?: readonly string[];
  /** The command then ends with status 1. */
  readonly hasFailed?: boolean;
}
