/** Plays the prepared scenes as lessons: whole and in their own order, where a check would shrink the first that fails. */
import { basicStages, checkStages, type CheckedRun, type CheckStage } from '../../api/checked-run/checked-run.ts';
import type { ScenesAnswer } from '../../api/checked-run/play.ts';
import type { RaftProgram } from '../protocol/protocol.ts';
import { Calm, steadySeed } from '../runs/calm.ts';
import type { Trial, TrialStep } from '../runs/trial.ts';
import { playScenes, sceneNames } from '../scenes/play-scenes.ts';
import { withProgram } from '../search/own-state.ts';
import { recordOf } from '../search/record.ts';
import type { PlayOptions } from './play-session.ts';

export class SceneLessons {
  readonly #launch: () => RaftProgram;
  readonly #options: PlayOptions;
  #queue: Promise<unknown> = Promise.resolve();

  /** `launch` starts a new process of the program. */
  constructor(launch: () => RaftProgram, options: PlayOptions) {
    this.#launch = launch;
    this.#options = options;
  }

  /** Each request gets a process with the newest code. The requests take turns, so that only one such process runs. */
  play(stage: CheckStage): Promise<ScenesAnswer> {
    const answer = this.#queue.then(() => withProgram(this.#launch, (program) => this.#playStage(program, stage)));
    this.#queue = answer.catch(() => undefined);
    return answer;
  }

  async #playStage(program: RaftProgram, stage: CheckStage): Promise<ScenesAnswer> {
    const runs: CheckedRun[] = [];
    let stages: CheckStage[] | null = null;
    for await (const { trial } of playScenes(program, stage)) {
      const known = [...basicStages, ...trial.announcedStages, this.#options.stage];
      if (trial.starts[0]?.transition) stages = checkStages.filter((each) => known.includes(each));
      runs.push(await lessonOf(trial, this.#options.seed));
      if (trial.hasProgramEnded) break;
    }
    return { stages, scenes: sceneNames(stage).map((name, position) => ({ name, run: runs[position] ?? null })) };
  }
}

/** A program that does nothing breaks no rule, so each lesson ends with a calm. It is shown only as far as it tells something. */
async function lessonOf(trial: Trial, seed: number): Promise<CheckedRun> {
  const { calm, steps } = trial;
  const lastChange = steps.map(changesSomething).lastIndexOf(true) + 1;
  const length = calm === null ? steps.length : Math.max(calm.afterStep, lastChange);
  if (calm === null && !trial.hasFailed) await new Calm(trial, steadySeed).pass();
  const run = recordOf(trial, seed);
  if (trial.hasFailed) return run;
  const omittedSteps = Math.max(0, length - run.steps.length);
  return { ...run, steps: run.steps.slice(0, length), calm: calm && run.calm, omittedSteps };
}

function changesSomething({ transition: step }: TrialStep): boolean {
  return step === null || step.after.role !== step.before.role || step.applied.length + step.responses.length > 0;
}
