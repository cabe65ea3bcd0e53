import { readFileSync } from 'node:fs';
import type { MemberProcess } from '../../support/members/harness.ts';
import { pidOf, sleep } from '../usage.ts';

/** From the first signal on, tracks the most CPU time that the main thread uses without running a timer. Each signal prints it. */
const blockProbe = `
  const usedMs = ({ user, system } = process.threadCpuUsage()) => (user + system) / 1000;
  let timer = null;
  let lastMs = Infinity;
  let longestMs = 0;
  function sample() {
    longestMs = Math.max(longestMs, usedMs() - lastMs);
    lastMs = usedMs();
  }
  process.on('SIGUSR2', () => {
    timer ??= setInterval(sample, 10).unref();
    sample();
    console.log('longest block', longestMs);
  });`;

/** Pass this as a member's `within` option to use `longestBlockMs`. */
export const withBlockProbe = ['env', `NODE_OPTIONS=--import=data:text/javascript,${encodeURIComponent(blockProbe)}`];

/** Returns the longest time for which `work` blocks any member's event loop. Call this once per process. */
export async function longestBlockMs(members: readonly MemberProcess[], work: () => Promise<unknown>): Promise<number> {
  await Promise.all(members.map(readProbe));
  await work();
  return Math.max(...(await Promise.all(members.map(readProbe))));
}

async function readProbe(member: MemberProcess): Promise<number> {
  const { length } = member.output;
  process.kill(pidOf(member), 'SIGUSR2');
  for (;;) {
    await sleep(0.02);
    const [, longestMs] = /longest block (\S+)\n/.exec(member.output.slice(length)) ?? [];
    if (longestMs !== undefined) return Number(longestMs);
  }
}

/** A member, or the ID of another process. */
type Measured = MemberProcess | number;

/** Returns how long a process's main thread has run, and how long it has waited for a core. */
export function mainThreadTimes(measured: Measured): { readonly cpuMs: number; readonly waitedMs: number } {
  const pid = typeof measured === 'number' ? measured : pidOf(measured);
  const [cpuNs, waitedNs] = readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ');
  return { cpuMs: Number(cpuNs) / 1e6, waitedMs: Number(waitedNs) / 1e6 };
}

export async function waitUntilIdle(measured: Measured): Promise<void> {
  for (;;) {
    const before = mainThreadTimes(measured);
    await sleep(0.5);
    const { cpuMs, waitedMs } = mainThreadTimes(measured);
    if (cpuMs - before.cpuMs < 20 && waitedMs - before.waitedMs < 250) return;
  }
}

export const loopbackBytes = (): number => Number(/lo:\s*(\d+)/.exec(readFileSync('/proc/net/dev', 'utf8'))?.[1]);
