import type { BenchResults } from './bench-results.ts';
import type { Options, Values } from './command-line/options.ts';

export interface Benchmark<Declared extends Options = Options> {
  /** Completes the sentence "Measures …". */
  readonly summary: string;
  /** A benchmark that declares `against` alternates between the versions itself. */
  readonly options: Declared;
  /** Any other benchmark supports `--against` by running separately in each version, this many times by default. */
  readonly separateRuns?: number;
  /** Whether it needs Electron and a display. */
  readonly hasApps?: boolean;
  /** Throws a ScriptError if the options contradict each other. */
  check?(values: Values<Declared>): void;
  /** Installs what it needs. Runs outside the network namespace. */
  prepare?(values: Values<Declared>): Promise<void>;
  run(values: Values<Declared>): Promise<Report>;
}

export interface Report {
  readonly figures: BenchResults;
  /** Lines that explain the figures. */
  readonly remarks?: readonly string[];
  /** Makes the command exit with status 1. */
  readonly hasFailed?: boolean;
}
