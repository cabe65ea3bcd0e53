/** Plays the prepared scenes as lessons, in full and in order. A check would instead shrink the first one that fails. */
import {
  basicStages,
  checkStages,
  failingStep,
  type CheckedRun,
  type CheckStage,
} from '../../api/checked-run/checked-run.ts';
import type { LessonSteps, PlayedScene, ScenesAnswer } from '../../api/checked-run/play.ts';
import type { SceneName } from '../../api/checked-run/scenes.ts';
import type { RaftProgram } from '../protocol/protocol.ts';
import { LivenessPhase, steadySeed } from '../runs/liveness-phase.ts';
import type { Trial, TrialStep } from '../runs/trial.ts';
import type { LessonMarks } from '../scenes/lesson-marks.ts';
import { playScenes, sceneNames } from '../scenes/play-scenes.ts';
import { withProgram } from '../search/own-state.ts';
import { recordOf } from '../search/record.ts';
import type { PlayOptions } from './play-session.ts';

/** The scenes offered as lessons, one per concept. The other scenes are variations on these. */
const listedScenes: Readonly<Record<CheckStage, readonly SceneName[]>> = {
  elections: ['two candidates of one term', 'late and repeated votes', 'two halves'],
  replication: [
    'lost entries',
    'late requests and replies',
    'an entry on half of the servers',
    'a stale entry behind a long prefix',
    'figure 8',
    'figure 7',
  ],
  persistence: ['two candidates of one term'],
  snapshots: ['a follower behind the snapshot', 'a snapshot meets stale entries'],
  clients: ['a retry at the next leader', 'a read at a new leader', 'a read with one follower of four'],
};

export class SceneLessons {
  readonly #launch: () => RaftProgram;
  readonly #options: PlayOptions;
  #queue: Promise<unknown> = Promise.resolve();

  /** `launch` starts the program in a new process. */
  constructor(launch: () => RaftProgram, options: PlayOptions) {
    this.#launch = launch;
    this.#options = options;
  }

  /**
   * Each request gets a fresh process running the latest code. Requests are serialised, so that only one such process
   * runs at a time. Aborting `signal` kills the process, even if it has hung, and rejects the promise.
   */
  play(stage: CheckStage, signal: AbortSignal): Promise<ScenesAnswer> {
    const answer = this.#queue.then(() => {
      signal.throwIfAborted();
      return withProgram(this.#launch, (program) => this.#playStage(abortable(program, signal), stage));
    });
    this.#queue = answer.catch(() => undefined);
    return answer;
  }

  async #playStage(program: RaftProgram, stage: CheckStage): Promise<ScenesAnswer> {
    const played = new Map<SceneName, Pick<PlayedScene, 'run' | 'steps'>>();
    let stages: CheckStage[] | null = null;
    for await (const { scene, trial, marks } of playScenes(program, stage)) {
      const known = [...basicStages, ...trial.announcedStages, this.#options.stage];
      if (trial.starts[0]?.transition) stages = checkStages.filter((each) => known.includes(each));
      const run = await lessonOf(trial, marks, this.#options.seed);
      played.set(scene, { run, steps: stepsWithin(run, marks.steps) });
      if (trial.hasProgramEnded) break;
    }
    const scenes = sceneNames(stage).map((name) => ({
      name,
      isListed: listedScenes[stage].includes(name),
      ...(played.get(name) ?? { run: null, steps: null }),
    }));
    return { stages, scenes };
  }
}

function abortable(program: RaftProgram, signal: AbortSignal): RaftProgram {
  const aborted = new Promise((resolve) => signal.addEventListener('abort', resolve));
  return {
    async ask(event) {
      const answer = await Promise.race([program.ask(event), aborted]);
      signal.throwIfAborted();
      return answer;
    },
    takePrints: () => program.takePrints(),
    close: () => program.close(),
  };
}

/** The text of a lesson describes a correct program, so it no longer applies after a failure. */
function stepsWithin(run: CheckedRun, steps: LessonSteps | null): LessonSteps | null {
  const end = Math.min(run.steps.length, failingStep(run));
  return steps === null || steps.question >= end ? null : { ...steps, answer: Math.min(steps.answer, end) };
}

/**
 * A program that does nothing breaks no rules, so every lesson ends with a liveness phase. Only the informative part of
 * it is shown.
 */
async function lessonOf(trial: Trial, marks: LessonMarks, seed: number): Promise<CheckedRun> {
  const { calm, steps } = trial;
  const lastChange = steps.map(changesSomething).lastIndexOf(true) + 1;
  const endOfScene = calm === null ? steps.length : Math.max(calm.afterStep, lastChange);
  if (calm === null && !trial.hasFailed) await new LivenessPhase(trial, steadySeed).run();
  const run = recordOf(trial, seed);
  if (trial.hasFailed) return run;
  const length = Math.max(endOfScene, marks.steps?.answer ?? 0);
  const omittedSteps = Math.max(0, length - run.steps.length);
  return {
    ...run,
    steps: run.steps.slice(0, length),
    calm: calm !== null || length > endOfScene ? run.calm : null,
    omittedSteps,
  };
}

function changesSomething({ transition: step }: TrialStep): boolean {
  return step === null || step.after.role !== step.before.role || step.applied.length + step.responses.length > 0;
}
