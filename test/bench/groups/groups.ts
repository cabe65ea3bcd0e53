import type { GroupFolder } from '../../../src/api/shell/groups.ts';
import { defaultDigestPolicy } from '../../../src/membership/divergence/divergence.ts';
import { Desktop, type DesktopApp } from '../../desktop/support/desktop.ts';
import { everyoneVotes, type MemberProcess } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { descendantsOf } from '../../support/processes.ts';
import { median, roundResult, type BenchResults } from '../bench-results.ts';
import { countOption, partsOption, secondsOption, type Values } from '../command-line/options.ts';
import type { Report } from '../types.ts';
import { cpuSeconds, memoryMb, pidOf, sleep, time } from '../usage.ts';
import { benchCrowd } from './crowd.ts';

const threeGroups = ['Team', 'Class', 'Club'];
/** Matches the `idle` benchmark. Shorter runs also get less time to settle. */
const settlingSeconds = 100;
/**
 * A group compares digests once, this long after the last keystroke. That counts as activity, so heartbeats speed up
 * again.
 */
const comparisonSeconds = defaultDigestPolicy.everyMs / 1000;
const fullSeconds = 60;

const parts = partsOption(
  {
    app: 'an app with three groups and private notes, compared with one group',
    crowd: 'a classroom in which each laptop belongs to the class and to a team',
  },
  ['app'],
);

export const groupsOptions = {
  parts,
  seconds: secondsOption(
    'the duration of the idle measurement; less than the default also shortens the waits before it',
    fullSeconds,
  ),
  rounds: parts.only(['app'], countOption('the number of launches', 10)),
  members: parts.only(['crowd'], countOption('the number of laptops', 40)),
};

/** Measures the cost of belonging to several groups. */
export async function benchGroups(options: Values<typeof groupsOptions>): Promise<Report> {
  const app = options.parts.includes('app') ? await benchApp(options.rounds, options.seconds) : null;
  const crowd = options.parts.includes('crowd') ? await benchCrowd(options.members, options.seconds) : null;
  return { figures: { ...app?.figures, ...crowd?.figures } };
}

/**
 * Compares a single-group app against one that has three groups and private notes. Each group contains one other
 * laptop.
 */
async function benchApp(rounds: number, seconds: number): Promise<Report> {
  const [small, large] = [new Desktop(), new Desktop()];
  try {
    const one = await appWith(small, 'One', ['Alone']);
    const several = await appWith(large, 'Several', threeGroups);
    await several.page.evaluate(
      `raftpad.showGroup({ folder: 'member-private', arrival: { type: 'write', laptopName: '' } })`,
    );
    await several.get('nav-people').filter({ hasText: 'Private' }).waitFor();
    await several.type('Dear diary');
    await switchTo(several, 'member');
    const times = await measureTimes(one, several, rounds);
    await Promise.all([one, several].map(closeWindow));
    const settle = (forSeconds: number): Promise<void> => sleep(seconds < fullSeconds ? seconds : forSeconds);
    await settle(settlingSeconds);
    const [oneMb, severalMb] = [totalOf(one, memoryMb), totalOf(several, memoryMb)];
    const memberMb = descendantsOf(mainOf(several), 'node.mojom.NodeService').map(memoryMb);
    // Otherwise the other app's members would show up as nearby laptops.
    await small.close();
    await settle(comparisonSeconds);
    const beforeSeconds = totalOf(several, cpuSeconds);
    await sleep(seconds);
    const figures = {
      'groups.closed.cpuPercent': (100 * (totalOf(several, cpuSeconds) - beforeSeconds)) / seconds,
      'groups.further.memoryMb': (severalMb - oneMb) / (memberMb.length - 1),
      'groups.largestMember.memoryMb': Math.max(...memberMb),
      ...times,
    };
    return { figures: Object.fromEntries(Object.entries(figures).map(([name, value]) => [name, roundResult(value)])) };
  } finally {
    await Promise.all([small.close(), large.close()]);
  }
}

async function appWith(desktop: Desktop, profile: string, names: readonly string[]): Promise<DesktopApp> {
  const app = await desktop.start(profile);
  await app.page.evaluate('raftpad.setSettings({ keepRunning: true })');
  for (const name of names) {
    const host = await hostOf(desktop, name);
    await app.startAgain((await host.call('createInvite', {})).link);
    await app.get('confirm-button').click();
    await app.get('editor').filter({ hasText: name }).waitFor();
    await everyoneVotes([host], 2);
    host.client.close();
  }
  return app;
}

async function hostOf(desktop: Desktop, clusterName: string): Promise<MemberProcess> {
  const host = await desktop.members.start({ name: `Host of ${clusterName}`, mdns: true, listen: '0.0.0.0:0' });
  await host.call('create', { clusterName, votes: 'keep' });
  await writeNote(host, 'Plan', `The plan of ${clusterName}`);
  return host;
}

/** The two apps take turns to run, and the first round only warms up. */
async function measureTimes(one: DesktopApp, several: DesktopApp, rounds: number): Promise<BenchResults> {
  const samples: { oneMs: number; severalMs: number; switchMs: number }[] = [];
  for (let round = 0; round <= rounds; round += 1) {
    await several.close();
    const oneMs = await measureStart(one);
    await one.close();
    const severalMs = await measureStart(several);
    const switchMs = (await switchTo(several, 'member-2')) / 2 + (await switchTo(several, 'member')) / 2;
    if (round > 0) samples.push({ oneMs, severalMs, switchMs });
  }
  await one.start();
  const [oneMs, severalMs, switchMs] = [
    median(samples.map((sample) => sample.oneMs)),
    median(samples.map((sample) => sample.severalMs)),
    median(samples.map((sample) => sample.switchMs)),
  ];
  return {
    'groups.one.firstLetterMs': oneMs,
    'groups.several.firstLetterMs': severalMs,
    'groups.several.timesOne': severalMs / oneMs,
    'groups.switch.firstLetterMs': switchMs,
    'groups.switch.timesStart': switchMs / severalMs,
  };
}

async function measureStart(app: DesktopApp): Promise<number> {
  await app.close();
  const tookMs = await time(async () => {
    await app.startWithoutWaiting();
    await typeLetter(app);
  });
  // The members of the hidden groups start now, and must not slow down the next measurement.
  await sleep(5);
  return tookMs;
}

/** Returns the milliseconds from the click to the first typed character. */
async function switchTo(app: DesktopApp, folder: GroupFolder): Promise<number> {
  const tookMs = await time(async () => {
    const click = `document.querySelector('[data-testid=group-item][data-folder=${folder}]').click()`;
    await Promise.all([app.page.waitForEvent('domcontentloaded'), app.page.evaluate(click)]);
    await typeLetter(app);
  });
  await sleep(1);
  return tookMs;
}

/** Locators wait up to half a second between polls, and the page's CSP forbids `waitForFunction`. */
async function typeLetter({ page }: DesktopApp): Promise<void> {
  const editor = `document.querySelector('[data-testid=editor]')`;
  const until = (condition: string): Promise<void> =>
    page.evaluate(`(async () => { while (!(${condition})) await new Promise((next) => setTimeout(next, 5)); })()`);
  await until(editor);
  const length = await page.evaluate<number>(`${editor}.focus(), ${editor}.textContent.length`);
  await page.keyboard.type('y');
  await until(`${editor}.textContent.length > ${length}`);
}

async function closeWindow(app: DesktopApp): Promise<void> {
  await Promise.all([app.page.waitForEvent('close'), app.closeWindow()]);
}

const mainOf = (app: DesktopApp): number => pidOf({ child: app.electron.process() });

function totalOf(app: DesktopApp, measure: (pid: number) => number): number {
  return [mainOf(app), ...descendantsOf(mainOf(app))].reduce((sum, pid) => sum + measure(pid), 0);
}
