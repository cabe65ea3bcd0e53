import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { ApiError } from '../../../rpc/errors.ts';
import { errorCode } from '../../../storage/errors.ts';
import { descriptorShortage } from '../../../storage/files/descriptor-shortage.ts';
import { SerialQueue } from '../../../system/serial-queue.ts';
import { wordError, type WordJobResponse, type WordJob, type WordResults } from './jobs.ts';

/** Decoding the largest accepted photo takes a heap object for each of its 3 million blocks. */
const heapMegabytes = { note: 512, review: 512, crop: 2_048 } satisfies Record<WordJob['type'], number>;
const timeLimitMs = 120_000;
/** Runs one worker at a time, so that the memory limit holds for the whole process. */
const queue = new SerialQueue();

/** Runs a job in a worker thread, so that it cannot delay heartbeats. Throws ApiError, or AbortError if `signal` aborts. */
export function runWordJob<Job extends WordJob>(job: Job, signal?: AbortSignal): Promise<WordResults[Job['type']]> {
  return queue.run(async () => {
    // Load the worker from a string, because in an installed app its bundle is inside an asar archive rather than a
    // real file.
    const code = await descriptorShortage.waitOut(() => readFile(join(__dirname, 'word-worker.cjs'), 'utf8'));
    const resourceLimits = { maxOldGenerationSizeMb: heapMegabytes[job.type] };
    const worker = new Worker(code, { eval: true, workerData: job, resourceLimits });
    const timeout = AbortSignal.timeout(timeLimitMs);
    try {
      const stop = AbortSignal.any(signal === undefined ? [timeout] : [timeout, signal]);
      const [answer] = (await once(worker, 'message', { signal: stop })) as [WordJobResponse<Job['type']>];
      if ('code' in answer) throw new ApiError(answer.code, answer.message);
      return answer.result;
    } catch (error) {
      throw timeout.aborted || errorCode(error) === 'ERR_WORKER_OUT_OF_MEMORY' ? wordError('word-too-large') : error;
    } finally {
      // A failure after the job has ended must not crash the member.
      await worker.on('error', () => undefined).terminate();
    }
  });
}
