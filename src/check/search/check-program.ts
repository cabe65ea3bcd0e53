/**
 * The entry point of the checker behind `raftpad check`, which finds the first stage that someone else's Raft
 * implementation fails. The program handles one event at a time, while the checker plays the network, timers and disks,
 * so a seed always gives the same run. After each step, it checks the rules and safety properties of the Raft paper
 * (`../rules`).
 *
 * The prepared scenes of all stages are played first, because there are few of them and they catch most bugs. Random
 * runs follow. A failure is shrunk to a short run, and recorded for the report and the lab.
 */
import type { CheckedRun, CheckStage } from '../../api/checked-run/checked-run.ts';
import type { SceneName } from '../../api/checked-run/scenes.ts';
import { Random } from '../../simulation/shared/random.ts';
import type { RaftProgram } from '../protocol/protocol.ts';
import type { Trial } from '../runs/trial.ts';
import { playScenes } from '../scenes/play-scenes.ts';
import { explain } from './explain.ts';
import { checkForHiddenState, withProgram } from './own-state.ts';
import { playRuns, defaultRuns } from './play-runs.ts';
import { recordOf } from './record.ts';

export interface CheckPlan {
  readonly seed: number;
  readonly stages: readonly CheckStage[];
  /** Also runs the stages that the program announces. */
  readonly addsAnnouncedStages?: boolean;
  /** The number of runs per stage, or null for the default. */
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
  /** The first step at which a fresh process answered differently, or null if the run is reproducible. */
  readonly differsAtStep: number | null;
}

export interface CheckObserver {
  running?(stage: CheckStage, run: number, runs: number): void;
  /** Called when a scene or run has failed and shrinking begins. */
  shrinking?(outcome: StageOutcome): void;
  /**
   * Called when a scene fails. The earlier stages' random runs still follow, because grading needs the first failing
   * stage.
   */
  failedEarly?(outcome: StageOutcome, failure: FailedRun): Promise<void>;
  passed?(outcome: StageOutcome): void;
}

interface FailedTrial {
  readonly outcome: StageOutcome;
  readonly trial: Trial;
}

/** `launch` starts the program in a new process. */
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

  /** Each search gets its own process, so a program that exits during a later stage can still pass the earlier ones. */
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
    const { differsAtStep, breach } = await checkForHiddenState(this.#launch, shown.trial);
    if (breach !== null) shown.trial.breaches.unshift(breach);
    return { outcome: shown.outcome, failure: { run: recordOf(shown.trial, seed), differsAtStep } };
  }

  async #playScenes(program: RaftProgram): Promise<FailedTrial | null> {
    // The loop also visits stages that are added while it runs.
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
      const runs = this.#plan.runs ?? defaultRuns[stage];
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
