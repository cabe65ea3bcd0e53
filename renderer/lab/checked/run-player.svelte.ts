import { prefersReducedMotion } from 'svelte/motion';
import { breachesOf, type CheckedRun } from '../../../src/api/checked-run/checked-run.ts';
import type { Player } from '../time/player.ts';
import { RunReplay, displayTimeMs, stepAt, stepMs } from './run-replay.ts';

const speeds = [0.25, 0.5, 1, 2, 5, 10] as const;
/** How long a step lasts at normal speed: long enough to read its description. */
const readingMs = 2_000;
/** Caps the time per frame, so that playback does not jump ahead after the window was hidden or busy. */
const longestFrameMs = 100;

/** Extends an interactive run beyond its last step. */
export interface RunExtender {
  /** Loads the run with one more step into the player. Returns false if there is none. */
  addStep(): Promise<boolean>;
}

/** The playback state of a checked run. Playback pauses at each broken rule and at the resulting damage. */
export class RunPlayer implements Player {
  /** An extra step at which playback pauses. */
  breakpoint = Infinity;
  readonly #future: RunExtender | null;
  #replay: RunReplay;
  #atMs = $state(displayTimeMs(0));
  #isPlaying = $state(false);
  #speed = $state<number>(speeds.indexOf(1));
  #animation = 0;

  constructor(run: CheckedRun, future: RunExtender | null = null) {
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
  /** Whether to hide moving messages, for reduced motion. */
  get isStill(): boolean {
    return prefersReducedMotion.current && this.#isPlaying;
  }
  get speed(): number {
    return speeds[this.#speed] ?? 1;
  }

  /** Keeps the playback position if the new run is long enough. */
  load(run: CheckedRun): void {
    this.#replay = new RunReplay(run);
    this.#atMs = Math.min(this.#atMs, displayTimeMs(this.lastStep));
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
    this.#atMs = displayTimeMs(Math.max(0, Math.min(this.lastStep, step)));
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
      if (toMs >= displayTimeMs(stop)) return this.show(stop);
      if (toMs >= displayTimeMs(this.lastStep)) return void this.#passEnd();
      this.#atMs = toMs;
      this.#playFrom(nowMs);
    });
  }

  async #passEnd(): Promise<void> {
    this.#atMs = displayTimeMs(this.lastStep);
    const hasFaults = this.#replay.steps.at(-1)?.faults.length !== 0;
    if (this.#future === null || !(await this.#future.addStep())) return this.pause();
    if (!this.#isPlaying) return;
    // The step is no longer the last one, so it would be shown without its faults.
    if (hasFaults) this.#atMs = this.lastStep * stepMs;
    this.#playFrom(performance.now());
  }

  /** Returns Infinity if there are no more stops. */
  #nextStop(): number {
    const { run } = this.replay;
    const stops = [...breachesOf(run).map(({ step }) => step), run.damage?.step ?? 0, this.breakpoint];
    return Math.min(...stops.filter((step) => displayTimeMs(step) > this.#atMs));
  }
}
