import { Desktop } from '../desktop/support/desktop.ts';
import { roundResult } from './bench-results.ts';
import { secondsOption, type Values } from './command-line/options.ts';
import { startIdleApps, type IdleApp } from './idle-apps.ts';
import type { Report } from './types.ts';
import { cpuSeconds, pidOf, memoryMb, rssMb, sleep } from './usage.ts';

/**
 * After this time, the cluster sends heartbeats at its slowest rate, and the JavaScript engine has compiled the hot
 * code.
 */
export const settlingSeconds = 100;

export const idleOptions = { seconds: secondsOption('the duration of the measurement', 60) };

/** Measures the CPU time and memory of three idle members, and of whole apps with an open and a closed window. */
export async function benchIdle({ seconds }: Values<typeof idleOptions>): Promise<Report> {
  const desktop = new Desktop();
  try {
    const apps = await startIdleApps(desktop);
    const members = await desktop.members.clusterOf(['Ana', 'Bo', 'Chen'].map((name) => ({ name, mdns: true })));
    for (const member of members) member.client.close();
    const pids = members.map(pidOf);
    await sleep(10);
    const early = await cpuPercents(pids, settlingSeconds - 10);
    const [percents, ...appFigures] = await Promise.all([
      cpuPercents(pids, seconds),
      ...apps.map((app) => measureApp(app, seconds)),
    ]);
    const megabytes = pids.map(rssMb);
    return {
      figures: {
        'idle.cpuPercent': roundResult(Math.max(...percents)),
        'idle.rssMb': roundResult(Math.max(...megabytes)),
        ...Object.fromEntries(appFigures.flat()),
      },
      remarks: pids.map(
        (_, index) =>
          `member ${index + 1}: ${percents[index]?.toFixed(2)} %, ${megabytes[index]?.toFixed(1)} MB; ` +
          `before ${early[index]?.toFixed(2)} %`,
      ),
    };
  } finally {
    await desktop.close();
  }
}

async function measureApp(app: IdleApp, seconds: number): Promise<[string, number][]> {
  const total = (values: readonly number[]): number => roundResult(values.reduce((sum, value) => sum + value, 0));
  return [
    [`idle.app.${app.window}.cpuPercent`, total(await cpuPercents(app.pids(), seconds))],
    [`idle.app.${app.window}.memoryMb`, total(app.pids().map(memoryMb))],
  ];
}

async function cpuPercents(pids: readonly number[], seconds: number): Promise<number[]> {
  const before = pids.map(cpuSeconds);
  await sleep(seconds);
  return pids.map((pid, index) => ((cpuSeconds(pid) - (before[index] ?? 0)) / seconds) * 100);
}
