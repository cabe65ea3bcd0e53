/** Runs the stages in order, until a run fails. */
import type { CheckedRun, CheckStage } from '../../api/checked-run/checked-run.ts';
import { Random } from '../../simulation/shared/random.ts';
import type { RaftProgram } from '../protocol/protocol.ts';
import { replay } from '../runs/replay.ts';
import { Trial, type TrialStep } from '../runs/trial.ts';
import { explain } from './explain.ts';
import { recordOf } from './record.ts';
import { searchStage, usualRuns } from './search-stage.ts';

export interface CheckPlan {
  readonly seed: number;
  readonly stages: readonly CheckStage[];
  /** For each stage. Null: the usual number. */
  readonly runs: number | null;
}

export interface StageOutcome {
  readonly stage: CheckStage;
  readonly result: 'passed' | 'failed' | 'not run';
  readonly runs: number;
}

export interface CheckVerdict {
  readonly seed: number;
  readonly stages: readonly StageOutcome[];
  readonly advice: readonly string[];
  readonly failure: FailedRun | null;
}

export interface FailedRun {
  readonly run: CheckedRun;
  /** The first step at which a new process answered differently. Null if the run repeats. */
  readonly differsAtStep: number | null;
}

export interface CheckObserver {
  running(stage: CheckStage, run: number, runs: number): void;
  /** After a failed stage, the shrinking begins. */
  finished(outcome: StageOutcome): void;
}

/** `launch` starts a new process of the program. */
export async function checkProgram(
  launch: () => RaftProgram,
  plan: CheckPlan,
  observer?: CheckObserver,
): Promise<CheckVerdict> {
  const { seed } = plan;
  const stages = plan.stages.map((stage): StageOutcome => ({ stage, result: 'not run', runs: 0 }));
  const advice = new Set<string>();

  const shown = await withProgram(launch, async (program) => {
    for (const [position, stage] of plan.stages.entries()) {
      const planned = plan.runs ?? usualRuns[stage];
      const { runs, failed } = await searchStage(program, { stage, seed, runs: planned }, (trial, run) => {
        observer?.running(stage, run, planned);
        trial.advice.forEach((each) => advice.add(each));
      });
      stages[position] = { stage, result: failed === null ? 'passed' : 'failed', runs };
      observer?.finished(stages[position]);
      if (failed !== null) return await explain(program, failed, new Random(seed));
    }
    return null;
  });

  const failure = shown && { run: recordOf(shown, seed), differsAtStep: await firstDifference(launch, shown) };
  return { seed, stages, advice: [...advice], failure };
}

/** Replays a trial in a new process. A program with a clock, random numbers or global variables answers differently. */
async function firstDifference(launch: () => RaftProgram, trial: Trial): Promise<number | null> {
  if (trial.hasProgramEnded) return null;
  return await withProgram(launch, async (program) => {
    const again = await Trial.begin(program, trial.setUp);
    await replay(again, trial.steps, { until: 'damage', hasStandIns: false });
    if (trial.starts.some((step, position) => outline(step) !== outline(again.starts[position]))) return 0;
    const position = trial.steps.findIndex((step, at) => outline(step) !== outline(again.steps[at]));
    return position < 0 ? null : position + 1;
  });
}

/** Leaves out the program's extra fields, which may contain anything. */
function outline(step: TrialStep | undefined): string {
  const { after, reply, sent = [], applied = [] } = step?.transition ?? {};
  const log = after?.log.map(({ term, command }) => [term, command]);
  return JSON.stringify([{ ...after, log }, reply, sent.map(({ to }) => to), applied.map(({ index }) => index)]);
}

async function withProgram<Result>(
  launch: () => RaftProgram,
  use: (program: RaftProgram) => Promise<Result>,
): Promise<Result> {
  const program = launch();
  try {
    return await use(program);
  } finally {
    await program.close();
  }
}
