import type { Extensions } from '../../raft/extensions.ts';
import type { Timing, VoteRule } from '../../raft/types.ts';
import type { Random } from './random.ts';

/** The kinds of fault. Each seed enables a random subset, and picks a frequency for each. */
export const faultKinds = [
  'loss',
  'duplication',
  'reordering',
  'slow-network',
  'partition',
  'one-way',
  'bridge',
  'isolation',
  'disconnect',
  'slow-disk',
  'disk-stall',
  'crash',
  'crash-at-persist',
  'torn-write',
  'pause',
  'clock-drift',
  'clock-jump',
  'membership',
  'rejoin',
  'replacement',
  'transfer',
  'leader-cut-off',
  'restored-directory',
  'impossible-number',
  'closing',
  'snapshot',
  'recovery',
] as const;
export type FaultKind = (typeof faultKinds)[number];

type DrawnLimits = ReturnType<typeof drawLimits>;

/** The parameters of one simulation. Pairs are `[min, max]`. */
export interface WorldSettings {
  readonly members: number;
  readonly faults: ReadonlySet<FaultKind>;
  readonly heartbeatMs: number;
  readonly electionTimeoutMs: number;
  readonly awayMs: number;
  /** See `Timing`. Default: 0, which the lab needs to replay the links of earlier releases. */
  readonly giveWayMs?: number;
  readonly spareBatchMs?: number;
  /** The vote policy in the initial configuration. Default: `shrink`, on which the lab's lessons rely. */
  readonly votes?: VoteRule;
  /** See `RaftOptions`. */
  readonly extensions?: Extensions;
  readonly entriesPerMessage?: number;
  readonly delayMs: readonly [number, number];
  /** Probabilities for each message. */
  readonly loss: number;
  readonly duplication: number;
  readonly reordering: number;
  /** The second copy of a message arrives up to this much later. */
  readonly lateCopyMs: number;
  readonly diskMs: readonly [number, number];
  readonly maxWritesPerSync: number;
  /** Clocks run between 1 / (1 + drift) and 1 + drift times as fast as true time. */
  readonly drift: number;
  /** Average time between two client operations, and between two faults. */
  readonly clientGapMs: number;
  readonly faultGapMs: number;
  /**
   * The maximum duration of a fault. Some bugs only appear when faults are short, so that the cluster usually has a
   * leader.
   */
  readonly maxFaultMs: number;
  readonly registers: number;
  readonly clientTimeoutMs: number;
  readonly snapshotEveryEntries: number;
  /** Log entries that are kept before a snapshot. */
  readonly trailingEntries: number;
  readonly snapshotChunkBytes: number;
  readonly hasPartialFault: boolean;
  /** Overrides for `src/raft/limits.ts`, whose real values no run would reach. */
  readonly limits: DrawnLimits;
  /**
   * Whether a restarting member uses its startup counter to detect that an older copy of its data directory was
   * restored.
   */
  readonly detectsRestoredDirectory: boolean;
  /** The number of events after which the faults end. */
  readonly faultEvents: number;
  /** A run with more events counts as a livelock. */
  readonly maxEvents: number;
}

/** Five members without faults. */
export const faultFreeSettings: WorldSettings = {
  members: 5,
  faults: new Set(['snapshot']),
  heartbeatMs: 50,
  electionTimeoutMs: 200,
  awayMs: 4000,
  delayMs: [0.3, 5],
  loss: 0,
  duplication: 0,
  reordering: 0,
  lateCopyMs: 0,
  diskMs: [0.2, 5],
  maxWritesPerSync: 100,
  drift: 0,
  clientGapMs: 50,
  faultGapMs: 500,
  maxFaultMs: 1500,
  registers: 2,
  clientTimeoutMs: 2000,
  snapshotEveryEntries: 60,
  trailingEntries: 20,
  snapshotChunkBytes: 2000,
  hasPartialFault: false,
  limits: {
    messageEntries: 512,
    inFlightAppends: 64,
    uncommittedEntries: 20_000,
    appliedEntries: 1024,
    forwardedProposals: 2048,
    outstandingProposals: 10_000,
    waitingReads: 10_000,
    members: 9,
  },
  detectsRestoredDirectory: true,
  faultEvents: Infinity,
  maxEvents: Infinity,
};

export interface DrawOptions {
  readonly minMembers: number;
  readonly maxMembers: number;
  /** The number of events in the fault phase. It is scaled up for large clusters. */
  readonly steps: number;
}

/** The sizes of a large cluster. The largest one is `limits.members` of the real core. */
export const largeCluster = { minMembers: 10, maxMembers: 40 };

export function drawSettings(random: Random, { minMembers, maxMembers, steps }: DrawOptions): WorldSettings {
  // Many faults together can hide a bug that one kind alone reveals. Therefore, some seeds have only one or two kinds.
  const share = random.pick([0.1, 0.25, 0.5, 0.75, 1]);
  const faults = new Set(faultKinds.filter(() => random.chance(share)));
  // Losing the majority affects the whole rest of the run, so most seeds leave it out.
  if (random.chance(0.5)) faults.delete('recovery');
  // A newcomer that joins two epochs at the same time is most at risk while it receives a snapshot.
  else if (faults.has('recovery') && random.chance(0.7)) faults.add('snapshot');
  const electionTimeoutMs = random.pick([120, 200, 400]);
  const rate = (kind: FaultKind, max: number): number => {
    const drawn = random.mostlySmall(0.005, max);
    return faults.has(kind) ? drawn : 0;
  };
  // Late copies of old messages are the only danger for a member that rejoins under its old name.
  const duplication = faults.has('rejoin') ? Math.max(0.1, rate('duplication', 0.3)) : rate('duplication', 0.3);
  const slowestNetworkMs = random.pick([20, 60, 150]);
  const slowestDiskMs = random.pick([20, 60, 200]);
  const members = minMembers + random.below(maxMembers - minMembers + 1);
  // Each command causes events on every member. With more events, a large cluster has about as many faults as a small one.
  const scale = members < largeCluster.minMembers ? 1 : members / 3;
  return {
    members,
    faults,
    heartbeatMs: electionTimeoutMs / random.pick([3, 4, 5]),
    electionTimeoutMs,
    awayMs: electionTimeoutMs * random.pick([2, 5, 20]),
    delayMs: [0.3, faults.has('slow-network') ? slowestNetworkMs : random.pick([2, 8])],
    loss: rate('loss', 0.3),
    duplication,
    lateCopyMs: random.pick(faults.has('rejoin') ? [300, 3000] : [20, 300, 3000]),
    reordering: rate('reordering', 0.5),
    diskMs: [0.2, faults.has('slow-disk') ? slowestDiskMs : random.pick([2, 8])],
    maxWritesPerSync: random.pick([1, 4, 100]),
    drift: rate('clock-drift', 0.5),
    clientGapMs: random.mostlySmall(4, 120),
    faultGapMs: random.mostlySmall(30, 600),
    maxFaultMs: random.pick([300, 1500, 8000]),
    registers: random.pick([1, 2, 4]),
    clientTimeoutMs: random.pick([200, 600, 2000]),
    snapshotEveryEntries: random.pick([5, 20, 60]),
    trailingEntries: random.pick([0, 3, 20]),
    snapshotChunkBytes: random.pick([100, 400, 2000]),
    hasPartialFault: random.chance(0.5),
    limits: drawLimits(random, members),
    detectsRestoredDirectory: true,
    faultEvents: scale * steps,
    maxEvents: scale * (20 * steps + 100_000),
  };
}

function drawLimits(random: Random, members: number) {
  return {
    messageEntries: random.pick([1, 5, 512, 512]),
    inFlightAppends: random.pick([1, 4, 64, 64]),
    // A throttled proposer waits before each retry. With a lower limit, clearing the backlog after the faults would
    // take minutes.
    uncommittedEntries: random.pick([100, 200, 20_000]),
    appliedEntries: random.pick([1, 10, 1024]),
    forwardedProposals: random.pick([1, 10, 2048]),
    outstandingProposals: random.pick([10, 10_000]),
    waitingReads: random.pick([1, 10_000]),
    members: random.pick(members < largeCluster.minMembers ? [5, 7, 9] : [members, largeCluster.maxMembers]),
  };
}

/** Intervals that are short enough for the cluster to become quiet between two actions. */
export function idleTiming({
  awayMs,
  electionTimeoutMs,
}: WorldSettings): Pick<Timing, 'idleAfterMs' | 'idleHeartbeatMs' | 'aloneAfterMs'> {
  // Simulated partitions can heal without a connection event, which is what wakes a member that is alone.
  return { idleAfterMs: awayMs, idleHeartbeatMs: 8 * electionTimeoutMs, aloneAfterMs: Infinity };
}
