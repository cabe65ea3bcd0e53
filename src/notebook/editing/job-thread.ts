import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { Worker } from 'node:worker_threads';
import type { Job, JobResult } from '../../sync/jobs/jobs.ts';
import { fromPortable, toPortable, type Portable } from '../../sync/jobs/portable.ts';
import { nextTurn, systemClock, type Timer } from '../../system/clock.ts';
import { SerialQueue } from '../../system/serial-queue.ts';

export interface JobPort {
  /** Resolves to the result of `performJob`, without blocking the caller's thread. */
  run<Given extends Job>(job: Given): Promise<JobResult<Given>>;
}

/** A merge takes several jobs, so the thread waits this long for the next one before it frees its memory. */
const idleMs = 10_000;

/** Performs jobs one at a time in a worker thread, which runs only while it is needed. */
export class JobThread implements JobPort {
  readonly #bundle: () => string;
  readonly #queue = new SerialQueue();
  #worker: Worker | null = null;
  #idle: Timer | undefined;

  /** @param bundle returns the path of the bundle of `job-worker.ts` */
  constructor(bundle: () => string) {
    this.#bundle = bundle;
  }

  run<Given extends Job>(job: Given): Promise<JobResult<Given>> {
    return this.#queue.run(async () => {
      this.#idle?.cancel();
      const worker = (this.#worker ??= await this.#start());
      try {
        const [[result]] = await Promise.all([
          // Listen at once, because a worker that cannot start may fail before the next turn.
          once(worker, 'message') as Promise<[Portable<JobResult<Given>>]>,
          // Copying a large note takes a while too, so it gets a turn of its own.
          nextTurn(systemClock).then(() => worker.postMessage(toPortable(job))),
        ]);
        return fromPortable(result);
      } finally {
        worker.unref();
        this.#idle = systemClock.after(idleMs, () => this.#end(worker)).unref();
      }
    });
  }

  async #start(): Promise<Worker> {
    // Load the worker from a string, because in an installed app its bundle is inside an asar archive.
    const worker = new Worker(await readFile(this.#bundle(), 'utf8'), { eval: true });
    return worker.on('error', () => this.#end(worker));
  }

  #end(worker: Worker): void {
    if (this.#worker === worker) this.#worker = null;
    void worker.terminate();
  }
}
