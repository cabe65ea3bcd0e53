/** `npm test`: runs all checks and tests, and stops at the first failure. Lists everything that this machine cannot run. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { findBrowser } from './runtime/browser.ts';
import { findElectronRuntime } from './runtime/electron-runtime.ts';
import { projectDirectory, run, runScript } from './project.ts';
import { outcomeLine, runSideBySide } from './side-by-side.ts';
import { reportSkipped, skippedFileVariable, skippedStatus } from './skipped.ts';
import { ensureSystemPackages } from './runtime/system-packages.ts';

interface Step {
  readonly title: string;
  /** The arguments of `npm run`. */
  readonly script: readonly string[];
  /** Returns the reason why this machine cannot run the step, or null. */
  readonly obstacle?: () => string | null;
}

const isLinux = process.platform === 'linux';
/** The release tests must not make CI longer than 30 minutes. */
const latestReleaseStartMinutes = 25;

interface Stage {
  /** These steps run one after another. */
  readonly steps: readonly Step[];
  /** Runs at the same time as the others. Its output appears in one piece at its end. */
  readonly beside?: Step;
}

const stages: readonly Stage[] = [
  { steps: [{ title: 'Build', script: ['build'] }] },
  {
    steps: [
      {
        title: 'LAN tests: real members on virtual networks',
        script: ['test:lan'],
        obstacle: () => (isLinux ? null : 'they need the network namespaces of Linux'),
      },
      { title: 'Unit tests', script: ['test:unit'] },
      { title: 'Desktop tests: real apps', script: ['test:desktop'] },
    ],
    // The tests often wait for timers, and these checks use only the processor time that is left.
    beside: { title: 'Lint and types', script: ['lint', '--', 'typecheck', '--low-priority'] },
  },
  {
    steps: [
      {
        title: 'The editor in a current Chromium',
        script: ['test:desktop', '--', '--chromium', 'test/desktop/editor.test.ts'],
      },
    ],
    beside: { title: 'Package', script: ['package'] },
  },
  {
    steps: [
      { title: 'The packaged app', script: ['test:desktop', '--', '--packaged'] },
      {
        title: 'Release tests: fresh installations, and the Windows API',
        script: ['test:release'],
        obstacle: releaseObstacle,
      },
    ],
  },
];

function releaseObstacle(): string | null {
  if (!isLinux || process.getuid?.() !== 0) return 'they need root on Linux';
  if (process.env['CI'] !== 'true') return 'they install packages of the system, and so run only with CI=true';
  const isLate = process.uptime() > latestReleaseStartMinutes * 60;
  return isLate ? `the other steps took over ${latestReleaseStartMinutes} minutes on this machine` : null;
}

await runScript(async () => {
  // Check this first, so that a missing package is reported now and not after ten minutes.
  await ensureSystemPackages((await findElectronRuntime()).executable, 'tests');
  await findBrowser();
  const skippedFile = path.join(projectDirectory, 'test-results', 'skipped.txt');
  mkdirSync(path.dirname(skippedFile), { recursive: true });
  writeFileSync(skippedFile, '');
  process.env[skippedFileVariable] = skippedFile;

  const statuses: number[] = [];
  const count = (wanted: number): number => statuses.filter((status) => status === wanted).length;
  const failed = (): number => statuses.length - count(0) - count(skippedStatus);
  const runInOrder = async (steps: readonly Step[], isLive: boolean): Promise<void> => {
    for (const step of steps)
      statuses.push(await runStep(step, failed() > 0 ? 'an earlier step failed' : null, isLive));
  };
  for (const { steps, beside } of stages)
    await Promise.all([runInOrder(steps, true), runInOrder(beside === undefined ? [] : [beside], false)]);
  const skipped = readFileSync(skippedFile, 'utf8').split('\n').slice(0, -1);
  if (skipped.length > 0) console.log(`\n=== Steps, checks and tests that did not run\n\n${skipped.join('\n')}`);
  console.log(`\n${count(0)} passed, ${failed()} failed, ${skipped.length} skipped`);
  return failed() === 0 ? 0 : 1;
});

/** @param isLive false: the output appears in one piece at the end of the step */
async function runStep(
  { title, script, obstacle }: Step,
  earlierFailure: string | null,
  isLive: boolean,
): Promise<number> {
  if (isLive) console.log(`\n=== ${title}\n`);
  const reason = earlierFailure ?? obstacle?.() ?? null;
  if (reason !== null) {
    reportSkipped(title, reason);
    return skippedStatus;
  }
  // Windows can start npm itself only through a shell.
  const npm = process.env['npm_execpath'];
  const [program = '', ...args] = [...(npm === undefined ? ['npm'] : [process.execPath, npm]), 'run', ...script];
  if (!isLive) return runSideBySide([{ title, program, args }], { atOnce: 1, stopAtFirst: true });
  const startedMs = Date.now();
  const status = await run(program, args);
  if (status !== skippedStatus) console.log(`\n${outcomeLine(title, status, startedMs)}`);
  return status;
}
