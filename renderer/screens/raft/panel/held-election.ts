import type { Replay } from '../replay/replay.ts';
import { electionFramesAt, electionStepMs, type SlowFrame } from './slow-motion.ts';

/** An election replay that the user has paused or stepped through. It has its own pace until it has played to its end. */
export class HeldElection {
  isPaused = true;
  readonly #heldAtMs: number;
  #frames: readonly SlowFrame[];
  #position: number;
  #shownForMs = 0;

  /** Holds the replay that is at step `stepNumber` at the time `atMs`. */
  constructor(replay: Replay, atMs: number, stepNumber: number) {
    this.#heldAtMs = atMs;
    this.#frames = electionFramesAt(replay, atMs);
    this.#position = this.#frames.findLastIndex(
      ({ replayed }) => replayed?.type === 'election' && replayed.stepNumber <= stepNumber,
    );
  }

  /** Null once the replay is over. */
  get frame(): SlowFrame | null {
    return this.#frames[this.#position] ?? null;
  }

  /** Pauses at the next or previous step, if there is one. */
  step(by: 1 | -1): void {
    this.isPaused = true;
    this.#shownForMs = 0;
    if (this.#frames[this.#position + by] !== undefined) this.#position += by;
  }

  /** Lets time pass, and adds the steps that the trace has gained. */
  advance(replay: Replay, passedMs: number): void {
    const frames = electionFramesAt(replay, this.#heldAtMs);
    // The trace forgets old elections.
    if (frames.length > this.#frames.length) this.#frames = frames;
    if (!this.isPaused) this.#shownForMs += passedMs;
    if (this.#shownForMs < electionStepMs) return;
    this.#shownForMs = 0;
    this.#position += 1;
  }
}
