import { Worker } from 'node:worker_threads';
import { Coverage } from '../../src/simulation/shared/coverage.ts';
import type { Failure, SimulationOptions } from './simulation.ts';
import type { SeedRange, SeedRangeResult, SeedStarted, WorkerTask } from './worker.ts';

export interface SeedsRequest {
  readonly from: number;
  readonly count: number;
  readonly options: SimulationOptions;
  /** Option overrides. Each seed runs once per variant, or just once by default. */
  readonly variants?: WorkerTask['variants'];
  readonly workers: number;
  /** The module to load as the Raft core. Defaults to the real one. */
  readonly coreUrl?: string;
  readonly stopAtFailure?: boolean;
  /** How long one seed may take before its worker is considered hung. Defaults to 120 s; most seeds take under a second. */
  readonly seedTimeoutMs?: number;
  readonly onProgress?: (seedsDone: number, failures: number) => void;
}

export interface SeedsResult {
  readonly seeds: number;
  readonly events: number;
  /** The average speed of one worker. */
  readonly eventsPerSecond: number;
  readonly coverage: Coverage;
  /** Ordered by seed. */
  readonly failures: readonly Failure[];
}

/** A worker gets this many seeds at a time. */
const seedsPerRange = 20;

/** A worker crashed or hung. This points to a bug in the simulation or a problem with the machine, not to the core. */
export class WorkerFailed extends Error {
  override readonly name = 'WorkerFailed';
}

/**
 * Runs many seeds in several worker threads. The result does not depend on the number of workers.
 *
 * @throws WorkerFailed, with the seed, if a worker throws, exits or hangs. All workers have stopped by then.
 */
export async function runSeeds(request: SeedsRequest): Promise<SeedsResult> {
  const { from, count, options, onProgress } = request;
  const stopAtFailure = request.stopAtFailure ?? false;
  const coverage = new Coverage();
  const failures: Failure[] = [];
  const workers: Worker[] = [];
  let next = from;
  let seeds = 0;
  let events = 0;
  let durationMs = 0;

  const takeRange = (): SeedRange | null => {
    if (next >= from + count || (stopAtFailure && failures.length > 0)) return null;
    const range = { from: next, count: Math.min(seedsPerRange, from + count - next), stopAtFailure };
    next += range.count;
    return range;
  };
  const work = async (): Promise<void> => {
    const task: WorkerTask = { coreUrl: request.coreUrl ?? null, options, variants: request.variants ?? [{}] };
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { workerData: task });
    workers.push(worker);
    for (let range = takeRange(); range !== null; range = takeRange()) {
      const result = await runRange(worker, range, request.seedTimeoutMs ?? 120_000);
      seeds += result.seeds;
      events += result.events;
      durationMs += result.durationMs;
      coverage.add(result.coverage);
      failures.push(...result.failures);
      onProgress?.(seeds, failures.length);
    }
  };
  try {
    await Promise.all(Array.from({ length: request.workers }, work));
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
  failures.sort((a, b) => a.seed - b.seed);
  return { seeds, events, eventsPerSecond: durationMs === 0 ? 0 : (events / durationMs) * 1000, coverage, failures };
}

function runRange(worker: Worker, range: SeedRange, seedTimeoutMs: number): Promise<SeedRangeResult> {
  return new Promise((resolve, reject) => {
    let position = `before seed ${range.from}`;
    const fail = (event: string): void => {
      stopListening();
      reject(new WorkerFailed(`A worker ${event} ${position}.`));
    };
    const onMessage = (message: SeedStarted | SeedRangeResult): void => {
      timer.refresh();
      if (message.type === 'started') {
        position = `in seed ${message.seed} (--seeds ${message.seed})`;
      } else {
        stopListening();
        resolve(message);
      }
    };
    const onError = (error: unknown): void =>
      fail(`failed (${error instanceof Error ? (error.stack ?? error.message) : String(error)})`);
    const onExit = (status: number): void => fail(`exited with status ${status}`);
    const timer = setTimeout(() => fail(`did not respond for ${seedTimeoutMs / 1000} s`), seedTimeoutMs);
    const stopListening = (): void => {
      clearTimeout(timer);
      worker.off('message', onMessage).off('error', onError).off('exit', onExit);
    };
    worker.on('message', onMessage).on('error', onError).on('exit', onExit);
    worker.postMessage(range);
  });
}
