/** Finds the first stage that a program fails. The scenes of all stages come first: they are few, and show most mistakes. */
import type { CheckedRun, CheckStage } from '../../api/checked-run/checked-run.ts';
import type { SceneName } from '../../api/checked-run/scenes.ts';
import { Random } from '../../simulation/shared/random.ts';
import type { RaftProgram } from '../protocol/protocol.ts';
import type { Trial } from '../runs/trial.ts';
import { playScenes } from '../scenes/play-scenes.ts';
import { explain } from './explain.ts';
import { examineState, withProgram } from './own-state.ts';
import { playRuns, usualRuns } from './play-runs.ts';
import { recordOf } from './record.ts';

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
  /** The number of random runs that were played. */
  readonly runs: number;
  /** The name of the prepared scene that failed. */
  readonly scene?: SceneName;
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
  running?(stage: CheckStage, run: number, runs: number): void;
  /** A scene or a run has failed, and the shrinking begins. */
  shrinking?(outcome: StageOutcome): void;
  /** A scene has failed. The random runs of the stages before it follow, because a grade needs the first stage that fails. */
  failedEarly?(outcome: StageOutcome, failure: FailedRun): Promise<void>;
  passed?(outcome: StageOutcome): void;
}

interface FailedTrial {
  readonly outcome: StageOutcome;
  readonly trial: Trial;
}

/** `launch` starts a new process of the program. */
export function checkProgram(
  launch: () => RaftProgram,
  plan: CheckPlan,
  observer: CheckObserver = {},
): Promise<CheckVerdict> {
  return new ProgramCheck(launch, plan, observer).run();
}

class ProgramCheck {
  readonly #launch: () => RaftProgram;
  readonly #plan: CheckPlan;
  readonly #observer: CheckObserver;
  readonly #outcomes: Map<CheckStage, StageOutcome>;
  readonly #passedScenes: CheckStage[] = [];
  readonly #advice = new Set<string>();

  constructor(launch: () => RaftProgram, plan: CheckPlan, observer: CheckObserver) {
    this.#launch = launch;
    this.#plan = plan;
    this.#observer = observer;
    this.#outcomes = new Map(plan.stages.map((stage) => [stage, notRun(stage)]));
  }

  async run(): Promise<CheckVerdict> {
    let found = await this.#search((program) => this.#playScenes(program));
    if (this.#passedScenes.length > 0) {
      if (found !== null) await this.#observer.failedEarly?.(found.outcome, found.failure);
      found = (await this.#search((program) => this.#playRuns(program))) ?? found;
    }
    if (found !== null) this.#outcomes.set(found.outcome.stage, found.outcome);
    const stages = [...this.#outcomes.values()];
    return { seed: this.#plan.seed, stages, advice: [...this.#advice], failure: found?.failure ?? null };
  }

  /** Each search has its own process, so a program that ends in a later stage can still pass the earlier ones. */
  async #search(
    play: (program: RaftProgram) => Promise<FailedTrial | null>,
  ): Promise<{ outcome: StageOutcome; failure: FailedRun } | null> {
    const { seed } = this.#plan;
    const shown = await withProgram(this.#launch, async (program) => {
      const failed = await play(program);
      if (failed === null) return null;
      this.#observer.shrinking?.(failed.outcome);
      return { ...failed, trial: await explain(program, failed.trial, new Random(seed)) };
    });
    if (shown === null) return null;
    const { differsAtStep, breach } = await examineState(this.#launch, shown.trial);
    if (breach !== null) shown.trial.breaches.unshift(breach);
    return { outcome: shown.outcome, failure: { run: recordOf(shown.trial, seed), differsAtStep } };
  }

  async #playScenes(program: RaftProgram): Promise<FailedTrial | null> {
    // The loop also reaches the stages that are added on its way.
    for (const stage of this.#outcomes.keys()) {
      let harmlessRead: FailedTrial | null = null;
      for await (const { scene, trial } of playScenes(program, stage)) {
        if (this.#plan.addsAnnouncedStages)
          for (const each of trial.announcedStages) this.#outcomes.set(each, notRun(each));
        if (!trial.hasFailed) continue;
        const failed: FailedTrial = { outcome: { stage, result: 'failed', runs: 0, scene }, trial };
        if (trial.damage !== null || trial.breach?.rule !== 'client-reads') return failed;
        // An unconfirmed read usually returns the right value. A later scene may show a stale one, which is more convincing.
        harmlessRead ??= failed;
      }
      if (harmlessRead !== null) return harmlessRead;
      this.#passedScenes.push(stage);
    }
    return null;
  }

  async #playRuns(program: RaftProgram): Promise<FailedTrial | null> {
    for (const stage of this.#passedScenes) {
      const runs = this.#plan.runs ?? usualRuns[stage];
      for await (const { run, trial } of playRuns(program, { stage, seed: this.#plan.seed, runs })) {
        this.#observer.running?.(stage, run, runs);
        for (const advice of trial.advice) this.#advice.add(advice);
        if (trial.hasFailed) return { outcome: { stage, result: 'failed', runs: run }, trial };
      }
      const outcome = { stage, result: 'passed', runs } as const;
      this.#outcomes.set(stage, outcome);
      this.#observer.passed?.(outcome);
    }
    return null;
  }
}

function notRun(stage: CheckStage): StageOutcome {
  return { stage, result: 'not run', runs: 0 };
}
