import { prefersReducedMotion } from 'svelte/motion';
import type { CheckedRun } from '../../../src/api/checked-run/checked-run.ts';
import type { Player } from '../time/player.ts';
import { RunReplay, shownMsOf, stepAt, stepMs } from './run-replay.ts';

const speeds = [0.25, 0.5, 1, 2, 5, 10] as const;
/** The real time of a step at the normal speed, which is enough to read its sentence. */
const readingMs = 2_000;
/** A window that was hidden or busy does not play the missed time. */
const longestFrameMs = 100;

/** The shown moment of a checked run. Playing stops at the broken rule and at the damage. */
export class RunPlayer implements Player {
  readonly replay: RunReplay;
  readonly lastStep: number;
  #atMs = $state(shownMsOf(0));
  #isPlaying = $state(false);
  #speed = $state<number>(speeds.indexOf(1));
  #animation = 0;

  constructor(run: CheckedRun) {
    this.replay = new RunReplay(run);
    this.lastStep = run.steps.length;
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

  toggle(): void {
    if (this.#isPlaying) return this.pause();
    if (this.shownStep === this.lastStep) this.beginAgain();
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
    this.show(this.shownStep + (isBack ? -1 : 1));
  }

  beginAgain(): void {
    this.show(0);
  }

  changeSpeed(steps: number): void {
    this.#speed = Math.max(0, Math.min(speeds.length - 1, this.#speed + steps));
  }

  #playFrom(lastFrameMs: number): void {
    this.#animation = requestAnimationFrame((nowMs) => {
      const passedMs = Math.max(0, Math.min(longestFrameMs, nowMs - lastFrameMs));
      const toMs = this.#atMs + (passedMs * this.speed * stepMs) / readingMs;
      const stop = this.#nextStop();
      if (toMs >= shownMsOf(stop)) return this.show(stop);
      this.#atMs = toMs;
      this.#playFrom(nowMs);
    });
  }

  #nextStop(): number {
    const { breach, damage } = this.replay.run;
    const findings = [breach?.step ?? 0, damage?.step ?? 0].filter((step) => shownMsOf(step) > this.#atMs);
    return Math.min(this.lastStep, ...findings);
  }
}
