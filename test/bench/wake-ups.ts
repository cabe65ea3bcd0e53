import { Desktop, type DesktopApp } from '../desktop/support/desktop.ts';
import { everyoneVotes, type Laptops } from '../support/members/harness.ts';
import { writeNote } from '../support/members/notes.ts';
import { descendantsOf } from '../support/processes.ts';
import { roundResult } from './bench-results.ts';
import type { Values } from './command-line/options.ts';
import { startFollower } from './idle-apps.ts';
import { settlingSeconds, type idleOptions } from './idle.ts';
import { SyncthingDevice, syncthingVersion } from './rivals/syncthing.ts';
import type { Report } from './types.ts';
import { cpuSeconds, pidOf, sleep, wakeUps } from './usage.ts';

const situations = ['together', 'alone'] as const;
type Situation = (typeof situations)[number];

/** Counts the wake-ups of an idle laptop in a group of three, with the other two running and with both gone. */
export async function benchWakeUps({ seconds }: Values<typeof idleOptions>): Promise<Report> {
  const desktop = new Desktop();
  const devices: SyncthingDevice[] = [];
  try {
    const measured = new Map<string, () => number[]>();
    for (const situation of situations) {
      const main = pidOf({ child: (await startApp(desktop, situation)).electron.process() });
      const [member] = descendantsOf(main, 'NodeService');
      if (member === undefined) throw new Error('The app has no member process.');
      measured.set(`${situation}.member`, () => [member]);
      measured.set(`${situation}.shell`, () => [main, ...descendantsOf(main)].filter((pid) => pid !== member));
      const { pid } = await startSyncthing(desktop.members, situation, devices);
      measured.set(`${situation}.syncthing`, () => [pid]);
    }
    await sleep(settlingSeconds);
    const figures = await Promise.all([...measured].map(([name, pids]) => measure(name, pids(), seconds)));
    return { figures: Object.fromEntries(figures.flat()), remarks: [`.syncthing: ${syncthingVersion()}`] };
  } finally {
    await Promise.all(devices.map((device) => device.stop()));
    await desktop.close();
  }
}

/** Only the app that is alone uses mDNS, so that it finds nobody. */
async function startApp(desktop: Desktop, situation: Situation): Promise<DesktopApp> {
  const others = await desktop.members.cluster('Bo', 'Chen');
  await writeNote(others[0]!, 'Camp', 'Two tents and a rope');
  const app = await startFollower(desktop, others[0]!, situation, situation === 'alone' ? [] : ['--no-mdns']);
  await everyoneVotes(others, 3);
  // A blinking cursor would wake the window.
  await app.get('editor').blur();
  for (const other of others) other.client.close();
  if (situation === 'alone') await Promise.all(others.map((other) => other.end('SIGKILL')));
  return app;
}

/** Adds three devices to `devices`, and returns the one to measure. */
async function startSyncthing(
  folders: Laptops,
  situation: Situation,
  devices: SyncthingDevice[],
): Promise<SyncthingDevice> {
  const group: SyncthingDevice[] = [];
  while (group.length < 3) group.push(await SyncthingDevice.create(await folders.folder(), '127.0.0.1'));
  devices.push(...group);
  for (const device of situation === 'alone' ? group.slice(0, 1) : group)
    await device.start(
      await folders.folder(),
      group.filter((other) => other !== device),
    );
  return group[0]!;
}

async function measure(name: string, pids: readonly number[], seconds: number): Promise<[string, number][]> {
  const total = (read: (pid: number) => number): number => pids.reduce((sum, pid) => sum + read(pid), 0);
  const wakeUpsBefore = total(wakeUps);
  const cpuBefore = total(cpuSeconds);
  await sleep(seconds);
  return [
    [`wakeUps.${name}.perSecond`, roundResult((total(wakeUps) - wakeUpsBefore) / seconds)],
    [`wakeUps.${name}.cpuPercent`, roundResult(((total(cpuSeconds) - cpuBefore) / seconds) * 100)],
  ];
}
