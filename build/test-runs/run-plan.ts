import { packageScripts } from '../project.ts';
import { reportOf, runJob } from './jobs.ts';
import { withPreparations, type Plan, type Step } from './plan.ts';
import { reportSkipped, skippedStatus } from './skipped.ts';
import { hasFailed, type StepOutcome } from './summary.ts';

/** Runs the steps of a plan. After a failure, the remaining ones are skipped unless `keepsGoing`. */
export async function runPlan(plan: Plan, keepsGoing: boolean): Promise<StepOutcome[]> {
  const outcomes: StepOutcome[] = [];
  // Ctrl+C fails the current step, and must stop the run even with --keep-going.
  let stopsAtFailure = !keepsGoing;
  const interrupt = (): void => void (stopsAtFailure = true);
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  const runInOrder = async (steps: readonly Step[], isLive: boolean): Promise<void> => {
    for (const step of withPreparations(steps)) {
      const earlierFailure = stopsAtFailure && outcomes.some(hasFailed) ? 'an earlier step failed' : null;
      outcomes.push(await runStep(step, earlierFailure, isLive));
    }
  };
  await runInOrder(plan.first, true);
  await Promise.all([runInOrder(plan.steps, true), runInOrder(plan.beside, false)]);
  return outcomes;
}

/** @param isLive if false, the step runs at low priority and its output is buffered until it finishes */
async function runStep(step: Step, earlierFailure: string | null, isLive: boolean): Promise<StepOutcome> {
  const { title } = step;
  if (isLive) console.log(`\n=== ${title}\n`);
  const reason = earlierFailure ?? step.obstacle?.() ?? null;
  if (reason !== null) {
    reportSkipped(title, reason);
    return { title, status: skippedStatus, seconds: 0, cpuSeconds: null };
  }
  const args = [...nodeArgumentsOf(step.script), ...(step.args ?? []), ...(step.files ?? [])];
  const environment = { ...process.env, ...step.variables };
  const outcome = await runJob({
    title,
    program: process.execPath,
    args,
    environment,
    isLive,
    hasLowPriority: !isLive,
  });
  console.log(`\n${reportOf(title, outcome)}`);
  return { title, ...outcome };
}

/** Steps start Node directly, because npm uses a shell, and that of Windows cannot take a long list of files. */
function nodeArgumentsOf(script: string): string[] {
  const [program, ...args] = packageScripts[script]?.split(' ') ?? [];
  if (program !== 'node') throw new Error(`The script "${script}" in package.json must start with "node".`);
  return args;
}
