import { spawn } from 'node:child_process';
import os from 'node:os';
import { exitStatus, forwardSignalTo, projectDirectory, ScriptError } from '../project.ts';
import { takeChildCpuSeconds } from './cpu-time.ts';
import { addToReport } from './report.ts';
import { skippedStatus } from './skipped.ts';
import type { Duration } from './summary.ts';

export interface Job {
  readonly title: string;
  readonly program: string;
  readonly args: readonly string[];
  readonly environment?: NodeJS.ProcessEnv;
  /** Whether the job and its children run at low CPU priority. */
  readonly hasLowPriority?: boolean;
  /** Whether the job writes to this terminal as it runs. Otherwise its output is buffered. */
  readonly isLive?: boolean;
  /** The test file that the job runs, whose cost is reported. */
  readonly file?: string;
}

export interface Outcome extends Duration {
  /** The exit status, or 128 + signal number. */
  readonly status: number;
  readonly output: string;
}

/**
 * Runs jobs in parallel, buffering each job's output. Returns 0, or the status of the first job that failed. A failed
 * job's output is repeated at the end, where people look first and CI does not truncate it.
 *
 * A job that exits with `skippedStatus` has not failed, and reports the reason itself. With `stopAtFirst`, a failure
 * silently stops the other jobs. SIGINT and SIGTERM are forwarded to the jobs, and count as a failure.
 */
export async function runInParallel(
  jobs: readonly Job[],
  { atOnce, stopAtFirst }: { readonly atOnce: number; readonly stopAtFirst: boolean },
): Promise<number> {
  const waiting = [...jobs];
  const stop = new AbortController();
  const stopped = (): boolean => stop.signal.aborted;
  const failures: { status: number; report: string }[] = [];
  const worker = async (): Promise<void> => {
    for (let job = waiting.shift(); job !== undefined && !stopped(); job = waiting.shift()) {
      const outcome = await runJob(job, stop.signal);
      if (stopped()) return;
      const { status, cpuSeconds } = outcome;
      if (job.file !== undefined && cpuSeconds !== null) addToReport({ type: 'file', file: job.file, cpuSeconds });
      const report = reportOf(job.title, outcome);
      console.log(report);
      if (status === 0 || status === skippedStatus) continue;
      addToReport({ type: 'failed', line: `${job.title}: failed with status ${status}` });
      failures.push({ status, report });
      if (stopAtFirst) stop.abort();
    }
  };
  let interruptedStatus = 0;
  const skipWaiting = (signal: NodeJS.Signals): void => {
    interruptedStatus = exitStatus(null, signal);
    waiting.length = 0;
  };
  process.on('SIGINT', skipWaiting).on('SIGTERM', skipWaiting);
  await Promise.all(Array.from({ length: atOnce }, worker));
  process.off('SIGINT', skipWaiting).off('SIGTERM', skipWaiting);
  if (!stopAtFirst && failures.length > 0)
    console.log(`=== What failed\n\n${failures.map(({ report }) => report).join('\n')}`);
  return failures[0]?.status ?? interruptedStatus;
}

/** Returns a heading with the job's result, followed by its buffered output. */
export function reportOf(title: string, { status, output, seconds, cpuSeconds }: Outcome): string {
  const result = status === 0 ? 'passed' : `failed with status ${status}`;
  const cpuTime = cpuSeconds === null ? '' : `, with ${Math.round(cpuSeconds)} s of CPU time`;
  const heading = `--- ${title}: ${status === skippedStatus ? 'skipped' : `${result} in ${Math.round(seconds)} s${cpuTime}`}`;
  return output.trim() === '' ? heading : `${heading}\n${output.trim()}\n`;
}

/** Runs one job, and forwards SIGINT and SIGTERM to it. */
export function runJob(job: Job, stop?: AbortSignal): Promise<Outcome> {
  const { title, program, args, environment = process.env, hasLowPriority = false, isLive = false } = job;
  const startedMs = Date.now();
  return new Promise((resolve, reject) => {
    // On Windows, npm's binaries are batch files. Paths are quoted because they may contain spaces.
    const shell = process.platform === 'win32' && program.endsWith('.cmd');
    const child = spawn(shell ? [program, ...args].map((word) => `"${word}"`).join(' ') : program, shell ? [] : args, {
      cwd: projectDirectory,
      stdio: isLive ? 'inherit' : ['ignore', 'pipe', 'pipe'],
      shell,
      env: process.stdout.isTTY && !isLive ? { ...environment, FORCE_COLOR: '1' } : environment,
    });
    if (hasLowPriority && child.pid !== undefined) os.setPriority(child.pid, os.constants.priority.PRIORITY_LOW);
    let output = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
    }
    const pass = forwardSignalTo(child);
    const end = (): void => void child.kill('SIGTERM');
    process.on('SIGINT', pass).on('SIGTERM', pass);
    stop?.addEventListener('abort', end);
    const done = (): void => {
      process.off('SIGINT', pass).off('SIGTERM', pass);
      stop?.removeEventListener('abort', end);
    };
    child.once('error', (error) => {
      done();
      reject(new ScriptError(`Could not run ${program} (${title}): ${error.message}`));
    });
    let cpuSeconds: number | null = null;
    child.once('exit', () => (cpuSeconds = takeChildCpuSeconds()));
    child.once('close', (code, signal) => {
      done();
      resolve({ status: exitStatus(code, signal), output, seconds: (Date.now() - startedMs) / 1000, cpuSeconds });
    });
  });
}
