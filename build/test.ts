/**
 * `npm test`, `npm run test:slow`, `npm run test:thorough` and `npm run test:changed [-- COMMIT]`: run their steps and
 * print a summary.
 *
 * - `--keep-going` continues after a failed step.
 * - `--shard 2/3` runs the second of three parts.
 * - `--record` stores the measured costs in `test-runs/costs.json`, if the run passes.
 */
import { randomInt } from 'node:crypto';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { compileCacheDirectory, projectDirectory, runScript, ScriptError } from './project.ts';
import { findBrowser } from './runtime/browser.ts';
import { ensureSystemPackages } from './runtime/system-packages.ts';
import { powerShell, ensureProgram } from './runtime/test-programs.ts';
import { findRuntimeForTests } from './runtime/test-runtime.ts';
import { changesSince } from './test-runs/changes.ts';
import { readCosts, recordCosts } from './test-runs/costs.ts';
import { totalCpuSeconds } from './test-runs/cpu-time.ts';
import { partsOf, withoutElectron, withPreparations, type Plan, type RunName } from './test-runs/plan.ts';
import { beginReport, readReport } from './test-runs/report.ts';
import { runPlan } from './test-runs/run-plan.ts';
import { parseShard, shardOf, wholeRun, type Shard } from './test-runs/shards.ts';
import { changedPlan, planOf } from './test-runs/steps.ts';
import { hasFailed, summaryOf, type FinishedRun } from './test-runs/summary.ts';

interface RunOptions {
  readonly name: RunName;
  /** The commit that a run of the changes compares with. */
  readonly commit: string;
  readonly shard: Shard;
  readonly keepsGoing: boolean;
  readonly records: boolean;
}

const usage = `The options are --keep-going, --shard 2/3 and --record, and test:changed also takes a commit.
To run some tests: npm run test:unit -- FILE`;

await runScript(async () => {
  const { name, commit, shard, keepsGoing, records } = readOptions();
  // CI keeps the default seeds, so that the same tree gives the same result.
  if (name === 'thorough') {
    process.env['RAFTPAD_SEED'] ??= `${randomInt(1_000_000, 2 ** 30)}..`;
    console.log(`RAFTPAD_SEED=${process.env['RAFTPAD_SEED']}`);
  }
  const wholePlan = name === 'changed' ? changedPlan(await changesSince(commit)) : planOf(name);
  if (wholePlan.first.length === 0) {
    console.log(`Nothing has changed since ${commit}. To compare with another commit: npm run test:changed -- main`);
    return 0;
  }
  const { hasElectron } = await prepareMachine(name);
  const reportFile = path.join(projectDirectory, 'test-results', `${name}-run.jsonl`);
  beginReport(reportFile);

  const plan = shardOf(wholePlan, shard, readCosts());
  const steps = await runPlan(hasElectron ? plan : withoutElectron(plan), keepsGoing);
  const run: FinishedRun = {
    name,
    shardCount: shard.count,
    steps,
    report: readReport(reportFile),
    seconds: process.uptime(),
    cpuSeconds: totalCpuSeconds(),
    leftOut: leftOutBy(name),
    seed: process.env['RAFTPAD_SEED'],
  };
  // A file that failed early would count as cheap.
  if (records && !steps.some(hasFailed)) record(run);
  console.log(summaryOf(run));
  return steps.some(hasFailed) ? 1 : 0;
});

function readOptions(): RunOptions {
  const options = {
    'keep-going': { type: 'boolean' },
    shard: { type: 'string' },
    record: { type: 'boolean' },
  } as const;
  const { values, positionals } = parseArgs({ options, strict: false });
  const [name, commit, ...rest] = positionals;
  const isRun = name === 'quick' || name === 'slow' || name === 'thorough' || name === 'changed';
  const hasUnknownOption = Object.keys(values).some((option) => !(option in options));
  if (!isRun || hasUnknownOption || rest.length > 0 || (commit !== undefined && name !== 'changed'))
    throw new ScriptError(usage);
  if (name === 'thorough' && values.record === true)
    throw new ScriptError('--record stores what the tests cost in CI, so the thorough run does not take it.');
  return {
    name,
    commit: commit ?? 'HEAD',
    shard: values.shard === undefined ? wholeRun : parseShard(String(values.shard)),
    keepsGoing: values['keep-going'] === true,
    records: values.record === true,
  };
}

/** Installs what the run needs, so that a missing package is reported now and not after ten minutes. */
async function prepareMachine(name: RunName): Promise<{ hasElectron: boolean }> {
  const runtime = await findRuntimeForTests();
  await ensureSystemPackages(runtime?.executable ?? null, 'tests');
  if (name === 'slow' && process.platform === 'linux') await ensureProgram(powerShell);
  if (name === 'slow' || name === 'thorough') await findBrowser();
  // Every desktop test file loads Vitest and Playwright from scratch.
  process.env['NODE_COMPILE_CACHE'] = compileCacheDirectory;
  // Screenshots take time, and nobody looks at them when CI passes.
  if (name !== 'thorough') process.env['RAFTPAD_SCREENS'] ??= 'failed';
  return { hasElectron: runtime !== null };
}

function leftOutBy(name: RunName): FinishedRun['leftOut'] {
  if (name === 'thorough' || name === 'changed') return null;
  const run = name === 'quick' ? 'slow' : 'thorough';
  const titlesOf = ({ steps, beside }: Plan): string[] => [...steps, ...beside].map(({ title }) => title);
  const done = titlesOf(planOf(name));
  return { run, titles: titlesOf(planOf(run)).filter((title) => !done.includes(title)) };
}

function record({ steps, report }: FinishedRun): void {
  const measured = new Map<string, number>();
  for (const { title, status, cpuSeconds } of steps)
    if (status === 0 && cpuSeconds !== null) measured.set(title, cpuSeconds);
  for (const entry of report) if (entry.type === 'file') measured.set(entry.file, entry.cpuSeconds);
  const stepsOfCi = [planOf('quick'), planOf('slow')].flatMap((plan) => [...plan.steps, ...plan.beside]);
  recordCosts(measured, withPreparations(stepsOfCi).flatMap(partsOf));
}
