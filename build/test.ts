/**
 * `npm test`, `npm run test:slow` and `npm run test:thorough`: run their steps and print a summary. They stop at the
 * first failed step unless `--keep-going` is given.
 */
import { randomInt } from 'node:crypto';
import path from 'node:path';
import { compileCacheDirectory, projectDirectory, run, runScript, ScriptError } from './project.ts';
import { findBrowser } from './runtime/browser.ts';
import { ensureSystemPackages } from './runtime/system-packages.ts';
import { powerShell, ensureProgram } from './runtime/test-programs.ts';
import { findRuntimeForTests } from './runtime/test-runtime.ts';
import { outcomeLine, runInParallel } from './side-by-side.ts';
import { beginReport, readReport } from './test-runs/report.ts';
import { reportSkipped, skippedStatus } from './test-runs/skipped.ts';
import { planOf, withoutElectron, type Plan, type RunName, type Step } from './test-runs/steps.ts';
import { hasFailed, summaryOf, type FinishedRun, type StepOutcome } from './test-runs/summary.ts';

await runScript(async () => {
  const [name, ...rest] = process.argv.slice(2);
  if ((name !== 'quick' && name !== 'slow' && name !== 'thorough') || rest.some((each) => each !== '--keep-going'))
    throw new ScriptError('This script takes only --keep-going. To run some tests: npm run test:unit -- FILE');
  // Check this first, so that a missing package is reported now and not after ten minutes.
  const runtime = await findRuntimeForTests();
  await ensureSystemPackages(runtime?.executable ?? null, 'tests');
  if (name === 'slow' && process.platform === 'linux') await ensureProgram(powerShell);
  if (name !== 'quick') await findBrowser();
  // CI keeps the default seeds, so that the same tree gives the same result.
  if (name === 'thorough') {
    process.env['RAFTPAD_SEED'] ??= `${randomInt(1_000_000, 2 ** 30)}..`;
    console.log(`RAFTPAD_SEED=${process.env['RAFTPAD_SEED']}`);
  }
  // Screenshots take time, and nobody looks at them when CI passes.
  if (name !== 'thorough') process.env['RAFTPAD_SCREENS'] ??= 'failed';
  // Every desktop test file loads Vitest and Playwright from scratch.
  process.env['NODE_COMPILE_CACHE'] = compileCacheDirectory;
  const reportFile = path.join(projectDirectory, 'test-results', `${name}-run.jsonl`);
  beginReport(reportFile);

  const steps = await runSteps(
    runtime === null ? withoutElectron(planOf(name)) : planOf(name),
    rest.includes('--keep-going'),
  );
  const leftOut = leftOutBy(name);
  const seed = process.env['RAFTPAD_SEED'];
  console.log(summaryOf({ steps, report: readReport(reportFile), seconds: process.uptime(), leftOut, seed }));
  return steps.some(hasFailed) ? 1 : 0;
});

function leftOutBy(name: RunName): FinishedRun['leftOut'] {
  if (name === 'thorough') return null;
  const run = name === 'quick' ? 'slow' : 'thorough';
  const done = titlesOf(name);
  return { run, titles: titlesOf(run).filter((title) => !done.includes(title)) };
}

function titlesOf(name: RunName): string[] {
  const { steps, beside } = planOf(name);
  return [...steps, ...beside].map(({ title }) => title);
}

async function runSteps(plan: Plan, keepsGoing: boolean): Promise<StepOutcome[]> {
  const outcomes: StepOutcome[] = [];
  // Ctrl+C fails the current step, and must stop the run even with --keep-going.
  let stopsAtFailure = !keepsGoing;
  const interrupt = (): void => void (stopsAtFailure = true);
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  const runInOrder = async (steps: readonly Step[], isLive: boolean): Promise<void> => {
    for (const step of steps) {
      const startedMs = Date.now();
      const earlierFailure = stopsAtFailure && outcomes.some(hasFailed) ? 'an earlier step failed' : null;
      const status = await runStep(step, earlierFailure, isLive);
      outcomes.push({ title: step.title, status, seconds: (Date.now() - startedMs) / 1000 });
    }
  };
  await Promise.all([runInOrder(plan.steps, true), runInOrder(plan.beside, false)]);
  return outcomes;
}

/** @param isLive if false, the step runs at low priority and its output is buffered until it finishes */
async function runStep(step: Step, earlierFailure: string | null, isLive: boolean): Promise<number> {
  const { title } = step;
  if (isLive) console.log(`\n=== ${title}\n`);
  const reason = earlierFailure ?? step.obstacle?.() ?? null;
  if (reason !== null) {
    reportSkipped(title, reason);
    return skippedStatus;
  }
  // Windows can start npm itself only through a shell.
  const npm = process.env['npm_execpath'];
  const [program = '', ...start] = npm === undefined ? ['npm'] : [process.execPath, npm];
  const args = [...start, 'run', '--silent', step.script, '--', ...(step.args ?? [])];
  const environment = { ...process.env, ...step.variables };
  if (!isLive) {
    const job = { title, program, args, environment, hasLowPriority: true };
    return runInParallel([job], { atOnce: 1, stopAtFirst: true });
  }
  const startedMs = Date.now();
  const status = await run(program, args, { env: environment });
  if (status !== skippedStatus) console.log(`\n${outcomeLine(title, status, startedMs)}`);
  return status;
}
