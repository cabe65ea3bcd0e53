import { readdirSync, readFileSync } from 'node:fs';
import type { CDPSession } from 'playwright-core';

/** Returns the CPU time of all threads of a process, in seconds. Linux counts it in hundredths. */
export function cpuSeconds(pid: number): number {
  const fields = statFields(pid);
  return (Number(fields[11]) + Number(fields[12])) / 100;
}

/** Returns the CPU time of this process's children that have exited, in seconds. */
export function childrenCpuSeconds(): number {
  const fields = statFields(process.pid);
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

function statFields(pid: number): string[] {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  // The program name in parentheses may contain spaces.
  return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
}

/** Returns how often the threads of a process have gone to sleep, and so how often they have been woken. */
export function wakeUps(pid: number): number {
  const statuses = readdirSync(`/proc/${pid}/task`).map((task) =>
    readFileSync(`/proc/${pid}/task/${task}/status`, 'utf8'),
  );
  return statuses.reduce((sum, status) => sum + Number(/^voluntary_ctxt_switches:\s+(\d+)$/m.exec(status)?.[1]), 0);
}

/** Returns the resident memory of a process in megabytes (10^6 bytes). */
export function rssMb(pid: number): number {
  const kibibytes = /^VmRSS:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
  return (Number(kibibytes) * 1024) / 1e6;
}

/**
 * Returns a process's proportional set size in megabytes, which can be summed across processes. Omits mapped program
 * files, whose share depends on how many other apps are running.
 */
export function memoryMb(pid: number): number {
  const parts = readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8').matchAll(/^Pss_(?:Anon|Shmem):\s+(\d+) kB$/gm);
  return [...parts].reduce((sum, [, kibibytes]) => sum + (Number(kibibytes) * 1024) / 1e6, 0);
}

/** Waits and runs the window's garbage collector, as Chromium does when idle. */
export async function idleWindow(page: CDPSession, seconds: number): Promise<void> {
  await page.send('HeapProfiler.collectGarbage');
  await sleep(seconds);
  await page.send('HeapProfiler.collectGarbage');
}

export function pidOf({ child }: { readonly child: { readonly pid?: number | undefined } }): number {
  if (child.pid === undefined) throw new Error('the process has not started');
  return child.pid;
}

/** Returns the duration of `work` in milliseconds. */
export async function time(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

export function sleep(seconds: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, seconds * 1000));
}
