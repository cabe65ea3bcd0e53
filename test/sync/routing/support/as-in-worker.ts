import { performJob, type Job, type JobResult } from '../../../../src/sync/jobs/jobs.ts';
import { fromPortable, toPortable } from '../../../../src/sync/jobs/portable.ts';

/** Performs a job on copies, as the worker thread does. */
export function asInWorker<Given extends Job>(job: Given, localTime: (atMs: number) => string): JobResult<Given> {
  const copyOf = <Value>(value: Value): Value => fromPortable(structuredClone(toPortable(value)));
  return copyOf(performJob(copyOf(job), localTime));
}
