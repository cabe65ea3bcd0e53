/**
 * The steps of the test runs. CI does the quick and slow runs, and the thorough run precedes a release. Together they
 * cover every test, which `test/build/steps.test.ts` checks.
 */
import type { Changes } from './changes.ts';
import { cheapest, readCosts } from './costs.ts';
import { writingTogether } from './desktop-areas.ts';
import {
  allDesktopFiles,
  editorFiles,
  filesContaining,
  quickLanFiles,
  sampledUnitFiles,
  seededLanFiles,
  seededUnitFiles,
  testFiles,
  thoroughDesktopFiles,
  thoroughUnitFiles,
  unitFiles,
  updatesFolder,
} from './files.ts';
import type { Plan, RunName, Step } from './plan.ts';

/** The quick run has the cheapest unit tests, up to this share of the recorded cost of all. */
const quickShare = 0.03;

const build: Step = { title: 'Build', script: 'build', args: ['--if-needed'] };
const packaging: Step = { title: 'Package', script: 'package' };
const rollingUpdates: Step = {
  title: 'Rolling updates from the last releases',
  script: 'test:unit',
  args: [updatesFolder],
  preparation: { title: 'Build the last releases', script: 'build-releases' },
};

export function planOf(run: Exclude<RunName, 'changed'>): Plan {
  return { quick: quickPlan, slow: slowPlan, thorough: thoroughPlan }[run]();
}

/** Returns the checks and the test files of CI that the changes can affect. The plan is empty if there are no changes. */
export function changedPlan({ files, tests }: Changes): Plan {
  const affected = (all: readonly string[]): string[] => all.filter((file) => tests.includes(file));
  const checks: Step[] = [
    { title: 'Formatting and lint', script: 'lint', args: files },
    { title: 'Types', script: 'typecheck', args: files },
  ];
  const steps: Step[] = [
    { title: 'Unit tests', script: 'test:unit', files: affected(ciUnitFiles()) },
    ...(affected(testFiles(updatesFolder)).length > 0 ? [rollingUpdates] : []),
    { title: 'LAN tests', script: 'test:lan', files: affected(testFiles('test/lan/**')), obstacle: lanObstacle },
    { title: 'Desktop tests', script: 'test:desktop', files: affected(ciDesktopFiles()) },
  ];
  return { first: files.length > 0 ? checks : [], steps: steps.filter((step) => step.files?.length !== 0), beside: [] };
}

function quickPlan(): Plan {
  return {
    first: [{ title: 'Types', script: 'typecheck' }, build],
    steps: [
      { title: 'Quick unit tests', script: 'test:unit', files: quickUnitFiles() },
      { title: 'Members on a LAN', script: 'test:lan', files: quickLanFiles, obstacle: lanObstacle },
      { title: 'Windows that write together', script: 'test:desktop', files: [writingTogether] },
    ],
    beside: [],
  };
}

function slowPlan(): Plan {
  const lanFiles = without(testFiles('test/lan/**'), quickLanFiles);
  return {
    first: [build],
    steps: [
      { title: 'Slow unit tests', script: 'test:unit', files: without(ciUnitFiles(), quickUnitFiles()) },
      rollingUpdates,
      { title: 'All other LAN tests', script: 'test:lan', files: lanFiles, obstacle: lanObstacle },
      { title: 'All other desktop tests', script: 'test:desktop', files: without(ciDesktopFiles(), [writingTogether]) },
      { title: 'The packaged app', script: 'test:desktop', args: ['--packaged'], preparation: packaging },
    ],
    beside: [
      { title: 'Swarm test', script: 'fuzz', args: ['swarm', '--seeds=1..30'] },
      { title: 'Swarm test with recoveries', script: 'fuzz', args: ['swarm', '--seeds=81..90', '--with', 'recovery'] },
    ],
  };
}

function ciUnitFiles(): string[] {
  return without(unitFiles(), [...thoroughUnitFiles, ...testFiles(updatesFolder)]);
}

function quickUnitFiles(): string[] {
  return cheapest(ciUnitFiles(), quickShare, readCosts());
}

function ciDesktopFiles(): string[] {
  return without(allDesktopFiles(), thoroughDesktopFiles);
}

function thoroughPlan(): Plan {
  const variables = { RAFTPAD_THOROUGH: 'true', RAFTPAD_RELEASES: 'all' };
  const seed = Number.parseInt(process.env['RAFTPAD_SEED'] ?? '1');
  const desktopFiles = [...without(allDesktopFiles(), editorFiles), ...filesContaining(/\bcheckScreen\(/, editorFiles)];
  return {
    first: [build],
    steps: [
      {
        title: 'Long unit tests, all cases of the sampled ones, and the seeded ones with new seeds',
        script: 'test:unit',
        files: [...new Set([...thoroughUnitFiles, ...sampledUnitFiles(), ...seededUnitFiles()])],
        variables,
      },
      { title: 'Known vulnerabilities', script: 'audit' },
      {
        title: 'Rolling updates from every release',
        script: 'test:unit',
        args: [updatesFolder],
        variables,
        preparation: { title: 'Build every release', script: 'build-releases', variables },
      },
      { title: 'Seeded LAN tests with new seeds', script: 'test:lan', args: seededLanFiles(), obstacle: lanObstacle },
      { title: 'Fresh installations, and the Windows API', script: 'test:release', obstacle: releaseObstacle },
      {
        title: 'The desktop tests that CI leaves out, and every appearance on a busier desktop',
        script: 'test:desktop',
        args: desktopFiles,
        variables,
      },
      { title: 'The editor tests as a Mac', script: 'test:desktop', args: ['--mac', ...editorFiles] },
      {
        title: 'The installed package on Wayland',
        script: 'test:desktop',
        args: ['--packaged', 'installed'],
        variables: { RAFTPAD_DISPLAY_SERVER: 'wayland' },
        preparation: packaging,
      },
      { title: 'Simulated clusters', script: 'fuzz', args: ['simulate', seedsFrom(seed, 1_000)] },
      { title: 'Every planted bug', script: 'mutate' },
      {
        title: 'Kills of real members',
        script: 'fuzz',
        args: ['crash', '--kills', '200', `--seeds=${seed}`],
        obstacle: lanObstacle,
      },
      {
        title: 'Random faults of a LAN',
        script: 'fuzz',
        args: ['torture', '--minutes', '10', `--seeds=${seed}`],
        obstacle: lanObstacle,
      },
      { title: 'Random merges', script: 'fuzz', args: ['merges', seedsFrom(seed, 30_000)] },
      { title: 'Merges of own sections', script: 'fuzz', args: ['merges', '--own-sections', '--seeds=1..10000'] },
      { title: 'Stalls of the network', script: 'fuzz', args: ['stalls'] },
      { title: 'An overloaded class', script: 'fuzz', args: ['classroom', '--laptops', '20', '--seeds=1'] },
    ],
    // Each of these uses one core, and has no timeout that load from the other steps could trigger.
    beside: [
      { title: 'Every story in every order', script: 'fuzz', args: ['stories'] },
      { title: 'Random days', script: 'fuzz', args: ['days', '--seeds=1..250'] },
      { title: 'Swarm test', script: 'fuzz', args: ['swarm', seedsFrom(seed, 600)] },
      {
        title: 'Swarm test with recoveries',
        script: 'fuzz',
        args: ['swarm', seedsFrom(seed + 600, 300), '--with', 'recovery'],
      },
      { title: 'Days in own sections', script: 'fuzz', args: ['days', '--own-sections', '--seeds=1..400'] },
    ],
  };
}

function seedsFrom(first: number, count: number): string {
  return `--seeds=${first}..${first + count - 1}`;
}

function without(files: readonly string[], others: readonly string[]): string[] {
  return files.filter((file) => !others.includes(file));
}

function lanObstacle(): string | null {
  return process.platform === 'linux' ? null : 'they need the network namespaces of Linux';
}

function releaseObstacle(): string | null {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) return 'they need root on Linux';
  return process.env['CI'] === 'true' ? null : 'they install packages of the system, and so run only with CI=true';
}
