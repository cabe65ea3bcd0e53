/** Runs the stages in order, until a run fails. */
import type { CheckedRun, CheckStage } from '../../api/checked-run/checked-run.ts';
import { Random } from '../../simulation/shared/random.ts';
import type { RaftProgram } from '../protocol/protocol.ts';
import { explain } from './explain.ts';
import { examineState, withProgram } from './own-state.ts';
import { recordOf } from './record.ts';
import { searchStage, usualRuns } from './search-stage.ts';

export interface CheckPlan {
  readonly seed: number;
  readonly stages: readonly CheckStage[];
  /** Also runs the stages that the program announces. */
  readonly addsAnnouncedStages?: boolean;
  /** For each stage. Null: the usual number. */
  readonly runs: number | null;
}

export interface StageOutcome {
  readonly stage: CheckStage;
  readonly result: 'passed' | 'failed' | 'not run';
  readonly runs: number;
  /** The name of the prepared scene that failed. */
  readonly scene?: string;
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
  const stages = plan.stages.map(notRun);
  const advice = new Set<string>();

  const shown = await withProgram(launch, async (program) => {
    // The loop also reaches the stages that are added on its way.
    for (const [position, { stage }] of stages.entries()) {
      const planned = plan.runs ?? usualRuns[stage];
      const { failed, ...played } = await searchStage(program, { stage, seed, runs: planned }, (trial, run) => {
        observer?.running(stage, run, planned);
        trial.advice.forEach((each) => advice.add(each));
        const added = trial.announcedStages.filter((each) => stages.every((known) => known.stage !== each));
        if (plan.addsAnnouncedStages) stages.push(...added.map(notRun));
      });
      stages[position] = { stage, result: failed === null ? 'passed' : 'failed', ...played };
      observer?.finished(stages[position]);
      if (failed !== null) return await explain(program, failed, new Random(seed));
    }
    return null;
  });

  if (shown === null) return { seed, stages, advice: [...advice], failure: null };
  const { differsAtStep, breach } = await examineState(launch, shown);
  if (breach !== null) shown.breaches.unshift(breach);
  const failure = { run: recordOf(shown, seed), differsAtStep };
  return { seed, stages, advice: [...advice], failure };
}

function notRun(stage: CheckStage): StageOutcome {
  return { stage, result: 'not run', runs: 0 };
}
