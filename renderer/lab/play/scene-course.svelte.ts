import { failingStep, type CheckStage } from '../../../src/api/checked-run/checked-run.ts';
import type { LessonSteps, PlayAnswer, PlayedScene } from '../../../src/api/checked-run/play.ts';
import type { Answer } from '../../../src/simulation/lab/lessons/lesson.ts';
import { RunPlayer } from '../checked/run-player.svelte.ts';
import { fetchScenes, fetchCodeVersion, pollCode } from './play-connection.ts';

export interface SceneLesson extends PlayedScene {
  readonly stage: CheckStage;
  /** `playing` means that the run predates the last code change. */
  readonly result: 'passed' | 'failed' | 'playing' | 'not run';
}

type LessonId = Pick<SceneLesson, 'stage' | 'name'>;

/** Runs the prepared scenes against the student's program as lessons, and reruns them whenever the code changes. */
export class SceneCourse {
  /** Shows the run of the open lesson. */
  readonly player: RunPlayer;
  /** The student's answer to the question of the open lesson. */
  prediction = $state<Answer | null>(null);
  #stages: readonly CheckStage[];
  #scenes = $state.raw<Partial<Record<CheckStage, readonly PlayedScene[]>>>({});
  /** The stages that were played with the newest code. */
  #current = $state.raw<readonly CheckStage[]>([]);
  /** The lessons that the previous version of the code did not pass. */
  #failed = $state.raw<readonly LessonId[]>([]);
  #opened = $state.raw<LessonId | null>(null);
  #closed: LessonId | null = null;
  #isDecided = $state(false);
  #isConnected = $state(true);
  #version: string | null = null;
  /** Cancels the stages that are being played. */
  #playing: AbortController | null = null;

  /** The stage shows the initial state of `run` until a lesson is opened. */
  constructor({ stages, run }: Pick<PlayAnswer, 'stages' | 'run'>) {
    this.#stages = $state.raw(stages);
    this.player = new RunPlayer({ ...run, steps: [], faults: [], calm: null, breach: null, damage: null });
    this.player.changeSpeed(1);
  }

  get stages(): readonly CheckStage[] {
    return this.#stages;
  }
  get lessons(): SceneLesson[] {
    return this.#allLessons.filter(
      (lesson) => lesson.isListed || resultOf(lesson) === 'failed' || isSame(lesson, this.#opened),
    );
  }
  get opened(): SceneLesson | undefined {
    return this.lessons.find((lesson) => isSame(lesson, this.#opened));
  }
  get next(): SceneLesson | undefined {
    const { lessons } = this;
    return lessons
      .slice(lessons.findIndex((lesson) => isSame(lesson, this.#opened)) + 1)
      .find(({ run }) => run !== null);
  }
  /** The first and last step of the open lesson. If its situation never arises, it shows the failing step instead. */
  get steps(): LessonSteps {
    const end = Math.min(failingStep(this.player.replay.run), this.player.lastStep);
    return this.opened?.steps ?? { question: Math.max(0, end - 1), answer: end };
  }
  /** True once the student has played past the question. */
  get hasStarted(): boolean {
    return this.#isDecided || this.player.shownStep > this.steps.question;
  }
  /** Stays true when the student goes back to earlier steps. */
  get isDecided(): boolean {
    return this.#isDecided;
  }
  get isConnected(): boolean {
    return this.#isConnected;
  }

  isPlaying(stage: CheckStage): boolean {
    return !this.#current.includes(stage);
  }

  isFixed(lesson: SceneLesson): boolean {
    return lesson.result === 'passed' && this.#failed.some((each) => isSame(lesson, each));
  }

  wasOpenLast(lesson: LessonId): boolean {
    return isSame(lesson, this.#closed);
  }

  noteShownStep(): void {
    if (this.player.shownStep >= this.steps.answer) this.#isDecided = true;
  }

  open({ stage, name }: LessonId): void {
    this.#opened = { stage, name };
    this.prediction = null;
    this.#isDecided = false;
    this.#load();
  }

  close(): void {
    this.#closed = this.#opened;
    this.#opened = null;
    this.player.pause();
  }

  /** Polls for code changes until the returned function is called. */
  watch(): () => void {
    return pollCode(() => this.#update());
  }

  /** Forces a rerun, for changes that the CLI cannot detect, such as one in a library. */
  replay(): void {
    this.#version = null;
    void this.#update();
  }

  get #allLessons(): SceneLesson[] {
    return this.#stages.flatMap((stage) =>
      (this.#scenes[stage] ?? []).map((scene) => ({
        ...scene,
        stage,
        result: this.isPlaying(stage) ? 'playing' : resultOf(scene),
      })),
    );
  }

  async #update(): Promise<void> {
    const version = await fetchCodeVersion();
    this.#isConnected = version !== null;
    if (version === null) return;
    if (version !== this.#version) {
      this.#version = version;
      this.#current = [];
      this.#playing?.abort();
    } else if (this.#playing !== null) return;

    const playing = new AbortController();
    this.#playing = playing;
    try {
      while (await this.#playOutdatedStage(playing.signal));
    } finally {
      if (this.#playing === playing) this.#playing = null;
    }
  }

  /** Starts with the open lesson's stage. Returns false if there is nothing to do. */
  async #playOutdatedStage(signal: AbortSignal): Promise<boolean> {
    const outdated = this.#stages.filter((each) => this.isPlaying(each));
    const stage = outdated.find((each) => each === this.#opened?.stage) ?? outdated[0];
    if (stage === undefined) return false;
    const answer = await fetchScenes(stage, signal);
    if (answer === null || signal.aborted) return false;
    const failed = (this.#scenes[stage] ?? []).filter((scene) => resultOf(scene) !== 'passed');
    this.#failed = [
      ...this.#failed.filter((each) => each.stage !== stage),
      ...failed.map(({ name }) => ({ stage, name })),
    ];
    this.#stages = answer.stages ?? this.#stages;
    this.#scenes = { ...this.#scenes, [stage]: answer.scenes };
    this.#current = [...this.#current, stage];
    if (stage === this.#opened?.stage) this.#load();
    return true;
  }

  /** If a scene was not run, shows the one in which the program exited, for example with a syntax error. */
  #load(): void {
    const { opened } = this;
    const run =
      opened?.run ?? this.lessons.filter((each) => each.stage === opened?.stage && each.run !== null).at(-1)?.run;
    if (!run) return;
    this.player.load(run);
    this.player.breakpoint = this.steps.answer;
    this.player.show(this.#isDecided || opened?.run === null ? this.steps.answer : this.steps.question);
  }
}

const isSame = (a: LessonId, b: LessonId | null): boolean => a.stage === b?.stage && a.name === b.name;

function resultOf({ run }: PlayedScene): SceneLesson['result'] {
  if (run === null) return 'not run';
  return run.breach === null && run.damage === null ? 'passed' : 'failed';
}
