import { prefersReducedMotion } from 'svelte/motion';
import { breachesOf, type CheckedRun } from '../../../src/api/checked-run/checked-run.ts';
import type { Player } from '../time/player.ts';
import { RunReplay, shownMsOf, stepAt, stepMs } from './run-replay.ts';

const speeds = [0.25, 0.5, 1, 2, 5, 10] as const;
/** The real time of a step at the normal speed, which is enough to read its sentence. */
const readingMs = 2_000;
/** A window that was hidden or busy does not play the missed time. */
const longestFrameMs = 100;

/** A run that is played by hand goes on after its last step. */
export interface RunFuture {
  /** Loads the run with one more step into the player. Returns false if there is none. */
  addStep(): Promise<boolean>;
}

/** The shown moment of a checked run. Playing stops at each broken rule and at the damage. */
export class RunPlayer implements Player {
  /** A further step at which playing stops. */
  breakpoint = Infinity;
  readonly #future: RunFuture | null;
  #replay: RunReplay;
  #atMs = $state(shownMsOf(0));
  #isPlaying = $state(false);
  #speed = $state<number>(speeds.indexOf(1));
  #animation = 0;

  constructor(run: CheckedRun, future: RunFuture | null = null) {
    this.#replay = $state.raw(new RunReplay(run));
    this.#future = future;
  }

  get replay(): RunReplay {
    return this.#replay;
  }
  get lastStep(): number {
    return this.#replay.run.steps.length;
  }
  get atMs(): number {
    return this.#atMs;
  }
  get shownStep(): number {
    return stepAt(this.#atMs);
  }
  get isPlaying(): boolean {
    return this.#isPlaying;
  }
  /** True if messages must be hidden, because they would move. */
  get isStill(): boolean {
    return prefersReducedMotion.current && this.#isPlaying;
  }
  get speed(): number {
    return speeds[this.#speed] ?? 1;
  }

  /** Keeps the shown moment, if the run has it. */
  load(run: CheckedRun): void {
    this.#replay = new RunReplay(run);
    this.#atMs = Math.min(this.#atMs, shownMsOf(this.lastStep));
  }

  toggle(): void {
    if (this.#isPlaying) return this.pause();
    if (this.shownStep === this.lastStep && this.#future === null) this.beginAgain();
    this.#isPlaying = true;
    this.#playFrom(performance.now());
  }

  pause(): void {
    this.#isPlaying = false;
    cancelAnimationFrame(this.#animation);
  }

  show(step: number): void {
    this.pause();
    this.#atMs = shownMsOf(Math.max(0, Math.min(this.lastStep, step)));
  }

  step(isBack = false): void {
    const isAtEnd = !isBack && this.shownStep === this.lastStep;
    this.show(this.shownStep + (isBack ? -1 : 1));
    if (isAtEnd) void this.#future?.addStep().then(() => this.show(this.lastStep));
  }

  beginAgain(): void {
    this.show(0);
  }

  changeSpeed(steps: number): void {
    this.#speed = Math.max(0, Math.min(speeds.length - 1, this.#speed + steps));
  }

  #playFrom(lastFrameMs: number): void {
    cancelAnimationFrame(this.#animation);
    this.#animation = requestAnimationFrame((nowMs) => {
      const passedMs = Math.max(0, Math.min(longestFrameMs, nowMs - lastFrameMs));
      const toMs = this.#atMs + (passedMs * this.speed * stepMs) / readingMs;
      const stop = this.#nextStop();
      if (toMs >= shownMsOf(stop)) return this.show(stop);
      if (toMs >= shownMsOf(this.lastStep)) return void this.#passEnd();
      this.#atMs = toMs;
      this.#playFrom(nowMs);
    });
  }

  async #passEnd(): Promise<void> {
    this.#atMs = shownMsOf(this.lastStep);
    const hasFaults = this.#replay.steps.at(-1)?.faults.length !== 0;
    if (this.#future === null || !(await this.#future.addStep())) return this.pause();
    if (!this.#isPlaying) return;
    // The step is a past one now, and would be shown without its faults.
    if (hasFaults) this.#atMs = this.lastStep * stepMs;
    this.#playFrom(performance.now());
  }

  /** Infinity if none follows. */
  #nextStop(): number {
    const { run } = this.replay;
    const stops = [...breachesOf(run).map(({ step }) => step), run.damage?.step ?? 0, this.breakpoint];
    return Math.min(...stops.filter((step) => shownMsOf(step) > this.#atMs));
  }
}
