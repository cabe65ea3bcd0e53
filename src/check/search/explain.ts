/** Turns the first failed trial into one that a person can follow. */
import type { Random } from '../../simulation/shared/random.ts';
import type { RaftProgram } from '../protocol/protocol.ts';
import { LivenessPhase } from '../runs/liveness-phase.ts';
import { replay } from '../runs/replay.ts';
import { FaultPhase } from '../runs/fault-phase.ts';
import { Trial } from '../runs/trial.ts';
import { removableSteps, Shrinker } from './shrinker.ts';

const searchRuns = 250;
/** Shrinking can get stuck. A result with more steps than this is worth another try. */
const readableSteps = 24;
const maxTries = 4;
/** Only an endless stream of messages makes a run this long, and every retry would be just as expensive. */
const endlessSteps = 5_000;

/** A broken rule alone is not convincing, so this also looks for a run in which it leads to a violated guarantee. */
export async function explain(program: RaftProgram, failed: Trial, random: Random): Promise<Trial> {
  if (failed.hasProgramEnded) return failed;
  const first = await new Shrinker(program, failed).shrink();
  if (first.steps.length > endlessSteps) return first;
  let best = first;
  /** A run that still violated a guarantee after shrinking removed the first broken rule, which reveals a second bug. */
  let other: Trial | null = null;
  let tries = first.damage === null ? 0 : 1;
  for (let number = 0; number < searchRuns && tries < maxTries && !isReadable(best); number += 1) {
    const trial = await seekDamage(program, first, number, random.fork());
    if (trial.hasProgramEnded) break;
    if (trial.damage === null || trial.damage.kind === 'program' || trial.breach?.rule !== first.breach?.rule) continue;
    const shrunk = await new Shrinker(program, trial).shrink();
    if (shrunk.breach?.rule !== first.breach?.rule) other ??= shrunk;
    else if (best.damage === null || removableSteps(shrunk).length < removableSteps(best).length) best = shrunk;
    tries += 1;
  }
  return best.damage === null ? (other ?? best) : best;
}

function isReadable(trial: Trial): boolean {
  return trial.damage !== null && (trial.damage.kind === 'program' || removableSteps(trial).length <= readableSteps);
}

/**
 * Every third run continues the failed one. The others start from scratch, mostly with three servers, which gives the
 * shortest runs.
 */
async function seekDamage(program: RaftProgram, broken: Trial, number: number, random: Random): Promise<Trial> {
  const continues = number % 3 === 0 && broken.damage === null;
  const servers = continues || number % 10 === 1 ? broken.setUp.servers : 3;
  const trial = await Trial.begin(program, { ...broken.setUp, servers });
  if (continues) await replay(trial, broken.steps, { until: 'damage', hasStandIns: false });
  await new FaultPhase(trial, random).run(continues ? 60 : 120, () => trial.damage !== null);
  if (number % 10 === 9) await new LivenessPhase(trial, number).run();
  return trial;
}
