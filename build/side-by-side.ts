import { spawn } from 'node:child_process';
import os from 'node:os';
import { projectDirectory, ScriptError } from './project.ts';
import { addToReport } from './test-runs/report.ts';
import { skippedStatus } from './test-runs/skipped.ts';

export interface Job {
  readonly title: string;
  readonly program: string;
  readonly args: readonly string[];
  readonly environment?: NodeJS.ProcessEnv;
  /** Whether the job and its children run at low CPU priority. */
  readonly hasLowPriority?: boolean;
}

interface Outcome {
  /** The exit status, or 128 + signal number. */
  readonly status: number;
  readonly output: string;
}

/**
 * Runs jobs in parallel, buffering each job's output. Returns 0, or the status of the first job that failed. A failed
 * job's output is repeated at the end, where people look first and CI does not truncate it.
 *
 * A job that exits with `skippedStatus` has not failed, and reports the reason itself. With `stopAtFirst`, a failure
 * silently stops the other jobs. SIGINT and SIGTERM are forwarded to the jobs.
 */
export async function runInParallel(
  jobs: readonly Job[],
  { atOnce, stopAtFirst }: { readonly atOnce: number; readonly stopAtFirst: boolean },
): Promise<number> {
  const waiting = [...jobs];
  const stop = new AbortController();
  const stopped = (): boolean => stop.signal.aborted;
  const failures: Outcome[] = [];
  const worker = async (): Promise<void> => {
    for (let job = waiting.shift(); job !== undefined && !stopped(); job = waiting.shift()) {
      const startedMs = Date.now();
      const { status, output } = await runJob(job, stop.signal);
      if (stopped()) return;
      const heading = `--- ${outcomeLine(job.title, status, startedMs)}`;
      const report = output.trim() === '' ? heading : `${heading}\n${output.trim()}\n`;
      console.log(report);
      if (status === 0 || status === skippedStatus) continue;
      addToReport({ type: 'failed', line: `${job.title}: failed with status ${status}` });
      failures.push({ status, output: report });
      if (stopAtFirst) stop.abort();
    }
  };
  const skipWaiting = (): void => void waiting.splice(0);
  process.on('SIGINT', skipWaiting).on('SIGTERM', skipWaiting);
  await Promise.all(Array.from({ length: atOnce }, worker));
  process.off('SIGINT', skipWaiting).off('SIGTERM', skipWaiting);
  if (!stopAtFirst && failures.length > 0)
    console.log(`=== What failed\n\n${failures.map(({ output }) => output).join('\n')}`);
  return failures[0]?.status ?? 0;
}

export function outcomeLine(title: string, status: number, startedMs: number): string {
  if (status === skippedStatus) return `${title}: skipped`;
  const seconds = Math.round((Date.now() - startedMs) / 1000);
  return `${title}: ${status === 0 ? 'passed' : `failed with status ${status}`} in ${seconds} s`;
}

function runJob(job: Job, stop: AbortSignal): Promise<Outcome> {
  const { title, program, args, environment = process.env, hasLowPriority = false } = job;
  return new Promise((resolve, reject) => {
    // On Windows, npm's binaries are batch files. The path is quoted because it may contain spaces.
    const shell = process.platform === 'win32' && program.endsWith('.cmd');
    const child = spawn(shell ? [`"${program}"`, ...args].join(' ') : program, shell ? [] : args, {
      cwd: projectDirectory,
      stdio: ['ignore', 'pipe', 'pipe'],
      shell,
      env: process.stdout.isTTY ? { ...environment, FORCE_COLOR: '1' } : environment,
    });
    if (hasLowPriority && child.pid !== undefined) os.setPriority(child.pid, os.constants.priority.PRIORITY_LOW);
    let output = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
    }
    const pass = (signal: NodeJS.Signals): void => void child.kill(signal);
    const end = (): void => pass('SIGTERM');
    process.on('SIGINT', pass).on('SIGTERM', pass);
    stop.addEventListener('abort', end);
    const done = (): void => {
      process.off('SIGINT', pass).off('SIGTERM', pass);
      stop.removeEventListener('abort', end);
    };
    child.once('error', (error) => {
      done();
      reject(new ScriptError(`Could not run ${program} (${title}): ${error.message}`));
    });
    child.once('close', (code, signal) => {
      done();
      resolve({ status: code ?? 128 + (signal === null ? 0 : os.constants.signals[signal]), output });
    });
  });
}
