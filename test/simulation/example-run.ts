import { Raft, limits, recoverFromLostMajority } from '../../src/raft/raft.ts';
import { Random } from '../../src/simulation/shared/random.ts';
import { faultFreeSettings } from '../../src/simulation/shared/settings.ts';
import { Trace } from '../../src/simulation/shared/trace.ts';
import { World } from './world.ts';
import type { TimedAction } from '../../src/simulation/faults/actions.ts';

const actions: readonly TimedAction[] = [
  { atMs: 1000, action: { type: 'client', member: 1, register: 0, verb: 'set' } },
  { atMs: 1500, action: { type: 'crash', member: 'leader', point: 'now', downMs: 2000 } },
  { atMs: 2500, action: { type: 'edit', member: 2 } },
  { atMs: 4000, action: { type: 'partition', sides: 3, isNoticed: false, durationMs: 1000 } },
];

/** Runs five members with a few actions. */
export function runExample(seed: number): { readonly trace: string; readonly commitIndexes: readonly number[] } {
  const trace = new Trace();
  const core = { Raft, limits, recoverFromLostMajority };
  const world = new World({ core, settings: faultFreeSettings, random: new Random(seed), trace });
  world.start();
  world.run(actions, { untilMs: 8000 });
  world.cluster.checkHistories();
  return {
    trace: trace.lines.join('\n'),
    commitIndexes: world.cluster.all.map(({ status }) => status?.commitIndex ?? 0),
  };
}
