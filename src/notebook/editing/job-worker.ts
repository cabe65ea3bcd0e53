/** The worker thread that performs large merges. It has its own bundle. */
import { parentPort } from 'node:worker_threads';
import { performJob, type Job } from '../../sync/jobs/jobs.ts';
import { fromPortable, toPortable, type Portable } from '../../sync/jobs/portable.ts';
import { localTime } from '../../system/clock.ts';

parentPort?.on('message', (job: Portable<Job>) => {
  parentPort?.postMessage(toPortable(performJob(fromPortable(job), localTime)));
});
