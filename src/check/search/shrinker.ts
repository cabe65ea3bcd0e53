/** Minimises a failed trial by delta debugging (Zeller, 1999). */
import type { RaftProgram } from '../protocol/protocol.ts';
import { LivenessPhase } from '../runs/liveness-phase.ts';
import { replay } from '../runs/replay.ts';
import { Trial, type TrialStep } from '../runs/trial.ts';

/**
 * The budget for shrinking. It is measured in events rather than seconds, so that a seed gives the same result on every
 * machine.
 */
const maxEvents = 30_000;

export class Shrinker {
  readonly #program: RaftProgram;
  readonly #tried = new Set<string>();
  #best: Trial;
  #eventsLeft = maxEvents;

  constructor(program: RaftProgram, failed: Trial) {
    this.#program = program;
    this.#best = failed;
  }

  /** Removes ever smaller blocks of steps while the trial still fails in the same way. */
  async shrink(): Promise<Trial> {
    for (let length = Infinity; this.#steps.length < length;) {
      length = this.#steps.length;
      for (let size = length; size >= 1; size = size > 4 ? Math.floor(size / 2) : size - 1)
        await this.#removeBlocks(size);
    }
    return this.#best;
  }

  get #steps(): readonly TrialStep[] {
    return removableSteps(this.#best);
  }

  async #removeBlocks(size: number): Promise<void> {
    const stride = size > 4 ? size : 1;
    for (let from = this.#steps.length - size; from >= 0 && this.#eventsLeft > 0; from -= stride) {
      const rest = this.#steps.filter((_, position) => position < from || position >= from + size);
      const key = rest.map(({ label }) => label).join();
      if (rest.length === this.#steps.length || this.#tried.has(key)) continue;
      this.#tried.add(key);
      const { isKept, standIns } = await this.#attempt(rest, true);
      if (!isKept && standIns > 0) await this.#attempt(rest, false);
    }
  }

  async #attempt(steps: readonly TrialStep[], hasStandIns: boolean): Promise<{ isKept: boolean; standIns: number }> {
    const { trial, standIns } = await repeat(this.#program, this.#best, steps, hasStandIns);
    this.#eventsLeft = trial.hasProgramEnded ? 0 : this.#eventsLeft - trial.starts.length - trial.steps.length;

    const isKept = hasSameFailure(trial, this.#best) && !trial.hasProgramEnded;
    if (isKept) this.#best = trial;
    return { isKept, standIns };
  }
}

/** Replays some of a failed trial's steps in a new trial, followed by the liveness phase if the failure needs it. */
export async function repeat(
  program: RaftProgram,
  { setUp, damage, calm }: Trial,
  steps: readonly TrialStep[],
  hasStandIns: boolean,
): Promise<{ trial: Trial; standIns: number }> {
  const trial = await Trial.begin(program, setUp);
  const standIns = await replay(trial, steps, { until: damage === null ? 'breach' : 'damage', hasStandIns });
  if (damage?.kind === 'progress' && calm !== null) await new LivenessPhase(trial, calm.seed).run();
  return { trial, standIns };
}

/**
 * If a guarantee was violated, the broken rules are ignored, so that shrinking can drop any that were merely
 * coincidental.
 */
export function hasSameFailure(trial: Trial, { damage, breach, omission }: Trial): boolean {
  if (trial.damage?.kind !== damage?.kind || trial.damage?.isLimit !== damage?.isLimit) return false;
  return damage === null ? trial.breach?.rule === breach?.rule : trial.omission === omission;
}

/** A progress failure needs the whole liveness phase, which is rerun after the other steps instead of being shrunk. */
export function removableSteps({ steps, damage, calm }: Trial): readonly TrialStep[] {
  return damage?.kind === 'progress' ? steps.slice(0, calm?.afterStep) : steps;
}
