import { basicStages, checkStages, type CheckStage } from '../../api/checked-run/checked-run.ts';
import { Random } from '../../simulation/shared/random.ts';
import type { RaftProgram } from '../protocol/protocol.ts';
import { LivenessPhase, findRivalCandidates } from '../runs/liveness-phase.ts';
import { FaultPhase } from '../runs/fault-phase.ts';
import { Trial } from '../runs/trial.ts';

export const defaultRuns: Readonly<Record<CheckStage, number>> = {
  elections: 60,
  replication: 300,
  persistence: 300,
  snapshots: 100,
  clients: 100,
};

/** The cluster sizes to cycle through. Some majority bugs only show up with an even number of servers. */
const sizes = [3, 3, 3, 5, 3, 4, 3, 5];

/** Yields each of a stage's random runs as it finishes. They are the same whether or not the earlier stages were run. */
export async function* playRuns(
  program: RaftProgram,
  { stage, seed, runs }: { readonly stage: CheckStage; readonly seed: number; readonly runs: number },
): AsyncGenerator<{ run: number; trial: Trial }> {
  // The multiplier does not change when stages are added, so that a seed produces the same runs in later releases.
  const random = new Random(seed * basicStages.length + checkStages.indexOf(stage));
  for (let number = 0; number < runs; number += 1)
    yield { run: number + 1, trial: await playRun(program, stage, number, random.fork()) };
}

/** In every third run, the faults stop at a random step or before a hard election, and the servers must recover. */
async function playRun(program: RaftProgram, stage: CheckStage, number: number, random: Random): Promise<Trial> {
  const servers = sizes[number % sizes.length] ?? 3;
  const moves = servers === 5 ? 240 : 120;
  const checksLiveness = number % 3 === 0;
  const trial = await Trial.begin(program, { stage, servers });
  const awaitsRivals = checksLiveness && trial.hasCommands && random.chance(0.5);
  const isOver = () => trial.hasFailed || (awaitsRivals && findRivalCandidates(trial.facts).length > 0);
  await new FaultPhase(trial, random).run(checksLiveness && !awaitsRivals ? random.below(moves) : moves, isOver);
  if (checksLiveness && !trial.hasFailed) await new LivenessPhase(trial, random.below(2 ** 32)).run();
  return trial;
}
