import { drawActions, withObservers } from './faults/draw-actions.ts';
import { noExtensions } from '../../src/raft/extensions.ts';
import { Random } from '../../src/simulation/shared/random.ts';
import { drawSettings, largeCluster } from '../../src/simulation/shared/settings.ts';
import { Violation } from '../../src/simulation/shared/violation.ts';
import { World } from './world.ts';
import { closeAllLaptops } from './phases/closing-down.ts';
import { checkRecoveryFromFaults, checkRecoveryWithoutExtensions } from './phases/healing.ts';
import { loseLeaderOfIdleCluster } from './phases/idle-cluster.ts';
import { checkNextMorning } from './phases/next-morning.ts';
import { checkPartialFault } from './phases/partial-fault.ts';
import type { VoteRule } from '../../src/raft/types.ts';
import type { TimedAction } from '../../src/simulation/faults/actions.ts';
import type { CoreModule } from '../../src/simulation/shared/core-module.ts';
import type { CoverageName } from '../../src/simulation/shared/coverage.ts';
import type { DrawOptions } from '../../src/simulation/shared/settings.ts';
import type { Trace } from '../../src/simulation/shared/trace.ts';
import type { InvariantName } from '../../src/simulation/shared/violation.ts';

export interface SimulationOptions extends DrawOptions {
  /** Seeds that are multiples of this get a large cluster, whatever the other options say. By default, none do. */
  readonly largeEvery?: number;
  /** Default: true. See `WorldSettings`. */
  readonly detectsRestoredDirectory?: boolean;
  /** The voting policy for offline members. Defaults to `shrink`. */
  readonly votes?: VoteRule;
  /** If false, the core runs as in the paper. Default: true. */
  readonly hasExtensions?: boolean;
}
export const defaultOptions: SimulationOptions = { minMembers: 3, maxMembers: 7, steps: 3000, largeEvery: 200 };

export interface Failure {
  readonly seed: number;
  readonly votes: VoteRule;
  readonly hasExtensions: boolean;
  readonly invariant: InvariantName;
  readonly description: string;
  readonly atMs: number;
}

export interface SimulationResult {
  readonly seed: number;
  readonly events: number;
  readonly coverage: Readonly<Record<CoverageName, number>>;
  readonly failure: Failure | null;
  readonly faultPhase: FaultPhase;
}

/** The actions of the first phase. Together with the seed, they reproduce a run. */
export interface FaultPhase {
  readonly actions: readonly TimedAction[];
  readonly durationMs: number;
}

/** The fault phase ends after this time, even with few events. */
const maxFaultPhaseMs = 120_000;

/** Runs one seed: a phase with random faults, and then the phases that check progress without faults. */
export function simulate(
  core: CoreModule,
  seed: number,
  options: SimulationOptions,
  replay: { readonly faultPhase?: FaultPhase; readonly trace?: Trace } = {},
): SimulationResult {
  const root = new Random(seed);
  const { detectsRestoredDirectory = true, hasExtensions = true } = options;
  const keepsVotes = options.votes === 'keep';
  // Every fourth seed sets the voting policy only after the faults, like a cluster upgraded from an earlier release.
  const votes = keepsVotes && seed % 4 !== 0 ? ({ votes: 'keep' } as const) : {};
  const extensions = hasExtensions ? {} : { extensions: noExtensions };
  const drawn = drawSettings(root.fork(), { ...options, ...sizesOf(seed, options) });
  // Odd seeds omit these delays, as earlier releases did, and so have more split votes.
  const pauses =
    hasExtensions && seed % 2 === 0
      ? { giveWayMs: drawn.electionTimeoutMs / 6, spareBatchMs: drawn.heartbeatMs / 3 }
      : {};
  const settings = { ...drawn, detectsRestoredDirectory, ...votes, ...extensions, ...pauses };
  const actionRandom = root.fork();
  const phaseRandom = root.fork();
  const world = new World({ core, settings, random: root.fork(), trace: replay.trace });
  const { cluster } = world;
  cluster.trace(`${settings.members} members; faults: ${[...settings.faults].join(', ')}`);
  const performed: TimedAction[] = [];
  let durationMs: number | null = null;
  let failure: Failure | null = null;
  try {
    world.start();
    const drawnActions = drawActions(actionRandom, settings);
    const hasObservers = seed % 3 === 0;
    const actions =
      replay.faultPhase?.actions ?? (hasObservers ? withObservers(drawnActions, root.fork(), settings) : drawnActions);
    const untilMs = replay.faultPhase?.durationMs ?? maxFaultPhaseMs;
    world.run(actions, { untilMs, maxEvents: settings.faultEvents }, performed);
    durationMs = cluster.nowMs;
    if (hasExtensions) {
      if (settings.hasPartialFault) checkPartialFault(cluster, phaseRandom.fork());
      checkRecoveryFromFaults(cluster, phaseRandom.fork());
      (keepsVotes ? checkNextMorning : closeAllLaptops)(cluster, phaseRandom.fork());
      loseLeaderOfIdleCluster(cluster, phaseRandom.fork());
    } else {
      checkRecoveryWithoutExtensions(cluster, phaseRandom.fork());
    }
    cluster.checkHistories();
  } catch (error) {
    failure = { seed, votes: options.votes ?? 'shrink', hasExtensions, atMs: cluster.nowMs, ...describe(error) };
    cluster.trace(`VIOLATED ${failure.invariant}: ${failure.description}`);
  }
  return {
    seed,
    events: cluster.events,
    coverage: cluster.coverage.counts,
    failure,
    faultPhase: { actions: performed, durationMs: durationMs ?? cluster.nowMs },
  };
}

/** Half of the large clusters have the maximum size, which produces the most messages and exercises the member limit. */
function sizesOf(seed: number, { largeEvery }: SimulationOptions): Partial<DrawOptions> {
  if (largeEvery === undefined || seed % largeEvery !== 0) return {};
  return seed % (2 * largeEvery) === 0 ? { ...largeCluster, minMembers: largeCluster.maxMembers } : largeCluster;
}

/** Other exceptions count as failures too, from the core or from the simulation. */
function describe(error: unknown): Pick<Failure, 'invariant' | 'description'> {
  if (error instanceof Violation) return { invariant: error.invariant, description: error.message };
  const description = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return { invariant: 'no-exception', description };
}
