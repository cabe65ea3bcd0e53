/**
 * The steps of the three test runs. CI does the quick and slow runs, and the thorough run precedes a release. Together
 * they cover every test, which `test/build/steps.test.ts` checks.
 */
import {
  allDesktopFiles,
  editorFiles,
  filesContaining,
  quickDesktopFiles,
  quickLanFiles,
  sampledUnitFiles,
  seededLanFiles,
  seededUnitFiles,
  slowUnitPaths,
  testFiles,
  thoroughDesktopFiles,
  thoroughUnitPaths,
  updatesFolder,
} from './files.ts';

export type RunName = 'quick' | 'slow' | 'thorough';

export interface Step {
  readonly title: string;
  /** The name of a script in `package.json`. */
  readonly script: string;
  readonly args?: readonly string[];
  readonly variables?: Readonly<Record<string, string>>;
  /** Returns the reason why this machine cannot run the step, or null. */
  readonly obstacle?: () => string | null;
}

export interface Plan {
  /** These steps run one after another. */
  readonly steps: readonly Step[];
  /** These run in sequence alongside `steps`, at low priority. Each one's output is printed when it finishes. */
  readonly beside: readonly Step[];
}

export function planOf(run: RunName): Plan {
  return { quick: quickPlan, slow: slowPlan, thorough: thoroughPlan }[run]();
}

/** Returns the plan for a machine that has no Electron runtime. The steps that need one are reported as skipped. */
export function withoutElectron(plan: Plan): Plan {
  const needsElectron = ({ script, args = [] }: Step): boolean =>
    ['test:desktop', 'test:release', 'package'].includes(script) && !args.includes('--mac');
  const obstacle = (): string => 'no Electron runtime is available';
  return { ...plan, steps: plan.steps.map((step) => (needsElectron(step) ? { ...step, obstacle } : step)) };
}

const build: Step = { title: 'Build', script: 'build', args: ['--if-needed'] };

function quickPlan(): Plan {
  const unitFilters = [...slowUnitPaths, ...thoroughUnitPaths, updatesFolder].map(excluding);
  return {
    steps: [
      build,
      { title: 'Quick unit tests', script: 'test:unit', args: unitFilters },
      { title: 'LAN test of joining', script: 'test:lan', args: quickLanFiles, obstacle: lanObstacle },
      { title: 'Desktop tests of the editor', script: 'test:desktop', args: quickDesktopFiles },
    ],
    beside: [{ title: 'Types, rules and imports', script: 'typecheck', args: ['quick'] }],
  };
}

function slowPlan(): Plan {
  const unitFilters = [...slowUnitPaths, ...thoroughUnitPaths.map(excluding)];
  const lanFiles = without(testFiles('test/lan/**'), quickLanFiles);
  const desktopFiles = without(allDesktopFiles(), [...quickDesktopFiles, ...thoroughDesktopFiles]);
  return {
    steps: [
      build,
      { title: 'Slow unit tests', script: 'test:unit', args: unitFilters },
      { title: 'Build the last release', script: 'build-releases' },
      { title: 'Rolling updates from the last release', script: 'test:unit', args: [updatesFolder] },
      { title: 'All other LAN tests', script: 'test:lan', args: lanFiles, obstacle: lanObstacle },
      { title: 'The other desktop tests', script: 'test:desktop', args: desktopFiles },
      { title: 'Package', script: 'package' },
      { title: 'The packaged app', script: 'test:desktop', args: ['--packaged'] },
    ],
    beside: [
      { title: 'Rules of the interface, format, dead code and the other checks', script: 'lint', args: ['slow'] },
      { title: 'Swarm test', script: 'fuzz', args: ['swarm', '--seeds=1..30'] },
      { title: 'Swarm test with recoveries', script: 'fuzz', args: ['swarm', '--seeds=81..90', '--with', 'recovery'] },
    ],
  };
}

function thoroughPlan(): Plan {
  const variables = { RAFTPAD_THOROUGH: 'true', RAFTPAD_RELEASES: 'all' };
  const seed = Number.parseInt(process.env['RAFTPAD_SEED'] ?? '1');
  const desktopFiles = [...without(allDesktopFiles(), editorFiles), ...filesContaining(/\bcheckScreen\(/, editorFiles)];
  return {
    steps: [
      build,
      {
        title: 'Long unit tests, all cases of the sampled ones, and the seeded ones with new seeds',
        script: 'test:unit',
        args: [...thoroughUnitPaths, ...sampledUnitFiles(), ...seededUnitFiles()],
        variables,
      },
      { title: 'Known vulnerabilities', script: 'lint', args: ['thorough'] },
      { title: 'Build every release', script: 'build-releases', variables },
      { title: 'Rolling updates from every release', script: 'test:unit', args: [updatesFolder], variables },
      { title: 'Seeded LAN tests with new seeds', script: 'test:lan', args: seededLanFiles(), obstacle: lanObstacle },
      { title: 'Fresh installations, and the Windows API', script: 'test:release', obstacle: releaseObstacle },
      {
        title: 'The desktop tests that CI leaves out, and every appearance on a busier desktop',
        script: 'test:desktop',
        args: desktopFiles,
        variables,
      },
      { title: 'The editor tests as a Mac', script: 'test:desktop', args: ['--mac', ...editorFiles] },
      { title: 'Package', script: 'package' },
      {
        title: 'The installed package on Wayland',
        script: 'test:desktop',
        args: ['--packaged', 'installed'],
        variables: { RAFTPAD_DISPLAY_SERVER: 'wayland' },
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

/** Returns the Vitest option that excludes all paths beginning with `start`. */
function excluding(start: string): string {
  return `--exclude=${start}${start.endsWith('/') ? '**' : '*'}`;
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
