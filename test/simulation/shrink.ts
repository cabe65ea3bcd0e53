import { simulate } from './simulation.ts';
import type { TimedAction } from '../../src/simulation/faults/actions.ts';
import type { CoreModule } from '../../src/simulation/shared/core-module.ts';
import type { SimulationOptions, SimulationResult } from './simulation.ts';

/**
 * Finds a shorter list of actions that violates the same invariant. Repeatedly removes ever smaller chunks of the list
 * and reruns the seed (delta debugging, Zeller 1999).
 */
export function shrink(
  core: CoreModule,
  failed: SimulationResult,
  options: SimulationOptions,
  maxRuns = 300,
): SimulationResult {
  const invariant = failed.failure?.invariant;
  let smallest = failed;
  let runs = 0;
  const fails = (actions: readonly TimedAction[]): boolean => {
    runs += 1;
    const { durationMs } = smallest.faultPhase;
    const result = simulate(core, failed.seed, options, { faultPhase: { actions, durationMs } });
    if (result.failure?.invariant !== invariant) return false;
    const isShorter =
      result.faultPhase.actions.length < smallest.faultPhase.actions.length || result.events < smallest.events;
    if (isShorter) smallest = result;
    return isShorter;
  };

  for (let parts = 2; runs < maxRuns && smallest.faultPhase.actions.length > 0;) {
    const { actions } = smallest.faultPhase;
    const size = Math.ceil(actions.length / parts);
    let isShorter = false;
    for (let from = 0; from < actions.length && runs < maxRuns && !isShorter; from += size)
      isShorter = fails([...actions.slice(0, from), ...actions.slice(from + size)]);
    if (isShorter) parts = Math.max(2, parts - 1);
    else if (size === 1) break;
    else parts = Math.min(actions.length, parts * 2);
  }
  return smallest;
}
