import { isLargeJob } from '../jobs/job-size.ts';
import { performJob, type Job, type JobResult } from '../jobs/jobs.ts';
import type { NoteId } from '../../notes/types.ts';
import type { LocalHost } from './host.ts';

/** Runs small jobs at once, and hands large ones to the host, so that heartbeats never wait for a merge. */
export class JobRunner {
  readonly #host: Pick<LocalHost, 'localTime' | 'runInBackground'>;
  readonly #resume: (note: NoteId, deliver: () => void) => void;

  /** @param resume handles a background result as an event of its own, and must call `deliver` */
  constructor(
    host: Pick<LocalHost, 'localTime' | 'runInBackground'>,
    resume: (note: NoteId, deliver: () => void) => void,
  ) {
    this.#host = host;
    this.#resume = resume;
  }

  /** Calls `done` before returning if the job is small. Otherwise anything may have happened to the note by then. */
  run<Given extends Job>(note: NoteId, job: Given, done: (result: JobResult<Given>) => void): void {
    if (isLargeJob(job)) this.#host.runInBackground(job, (result) => this.#resume(note, () => done(result)));
    else done(performJob(job, (atMs) => this.#host.localTime(atMs)));
  }
}
