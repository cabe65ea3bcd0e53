import { impossibleNumbers } from './impossible-numbers.ts';
import { largeCluster } from '../../../src/simulation/shared/settings.ts';
import type { MemberTarget } from '../../../src/simulation/members/cluster.ts';
import type { Random } from '../../../src/simulation/shared/random.ts';
import type { FaultKind, WorldSettings } from '../../../src/simulation/shared/settings.ts';
import type { Action, TimedAction } from '../../../src/simulation/faults/actions.ts';

/** Larger than any member number. */
const anyNumber = 64;

/** Yields an endless, chronological stream of random client operations and faults of the enabled kinds. */
export function* drawActions(random: Random, settings: WorldSettings): Generator<TimedAction, never> {
  let clientAtMs = random.between(0, 2 * settings.clientGapMs);
  let faultAtMs = random.between(0, 2 * settings.faultGapMs);
  const draws = [...settings.faults].flatMap((kind) => drawFault[kind] ?? []);
  for (;;) {
    if (draws.length === 0 || clientAtMs <= faultAtMs) {
      const atMs = clientAtMs;
      clientAtMs += random.between(0, 2 * settings.clientGapMs);
      yield { atMs, action: drawClientAction(random, settings) };
    } else {
      const atMs = faultAtMs;
      faultAtMs += random.between(0, 2 * settings.faultGapMs);
      yield { atMs, action: random.pick(draws)(random, settings) };
    }
  }
}

/** Adds occasional observer joins. They use a separate random stream, so the other actions are unaffected. */
export function* withObservers(
  actions: Iterable<TimedAction>,
  random: Random,
  settings: WorldSettings,
): Generator<TimedAction> {
  const { electionTimeoutMs, members } = settings;
  let nextMs = random.between(1, 4) * electionTimeoutMs;
  for (const timed of actions) {
    if (timed.atMs >= nextMs) {
      nextMs += random.between(2, 20) * electionTimeoutMs;
      const count = 1 + random.below(Math.ceil(members / 3));
      yield { atMs: timed.atMs, action: { type: 'add-observers', asker: 'leader', count } };
    }
    yield timed;
  }
}

function drawClientAction(random: Random, settings: WorldSettings): Action {
  const member = random.below(anyNumber);
  const drawn = random.next();
  if (drawn < 0.06) return { type: 'edit', member };
  if (drawn < 0.09) return { type: 'burst', member, count: 2 + random.below(30) };
  const register = random.below(settings.registers);
  const verb = random.pick(['get', 'get', 'set', 'set', 'compare-and-set'] as const);
  return { type: 'client', member, register, verb };
}

type Draw = (random: Random, settings: WorldSettings) => Action;

/** A generator for each kind of discrete fault. The remaining kinds are configured as rates in `WorldSettings`. */
const drawFault: { readonly [Kind in FaultKind]?: Draw } = {
  partition: (random, settings) => ({
    type: 'partition',
    sides: random.below(2 ** 16),
    isNoticed: random.chance(0.5),
    durationMs: random.mostlySmall(20, settings.maxFaultMs),
  }),
  'one-way': (random, settings) => ({
    type: 'one-way',
    from: drawTarget(random),
    to: random.below(anyNumber),
    durationMs: random.mostlySmall(20, settings.maxFaultMs),
  }),
  bridge: (random, settings) => ({
    type: 'bridge',
    over: drawTarget(random),
    sides: random.below(2 ** 16),
    durationMs: random.mostlySmall(100, settings.maxFaultMs),
  }),
  isolation: (random, settings) => ({
    type: 'isolate',
    member: drawTarget(random),
    isNoticed: random.chance(0.5),
    durationMs: random.mostlySmall(20, settings.maxFaultMs),
  }),
  disconnect: (random) => ({ type: 'disconnect', member: drawTarget(random), other: random.below(anyNumber) }),
  'disk-stall': (random, settings) => ({
    type: 'disk-stall',
    member: drawTarget(random),
    durationMs: random.mostlySmall(50, settings.maxFaultMs),
  }),
  crash: (random, settings) => ({
    type: 'crash',
    member: drawTarget(random),
    point: 'now',
    downMs: random.mostlySmall(1, settings.maxFaultMs),
  }),
  'crash-at-persist': (random, settings) => ({
    type: 'crash',
    member: drawTarget(random),
    point: random.pick(['before-sync', 'after-sync'] as const),
    downMs: random.mostlySmall(1, settings.maxFaultMs),
  }),
  'torn-write': (random, settings) => ({
    type: 'crash',
    member: drawTarget(random),
    point: 'torn',
    downMs: random.mostlySmall(1, settings.maxFaultMs),
  }),
  pause: (random, settings) => ({
    type: 'pause',
    member: drawTarget(random),
    clockContinues: random.chance(0.5),
    durationMs: random.chance(0.8) ? random.mostlySmall(20, settings.maxFaultMs) : random.between(1000, 8000),
  }),
  'clock-jump': (random) => ({
    type: 'clock-jump',
    member: drawTarget(random),
    aheadMs: random.mostlySmall(50, 20_000),
  }),
  'clock-drift': (random, settings) => ({
    type: 'clock-drift',
    member: drawTarget(random),
    rate: random.between(1 / (1 + settings.drift), 1 + settings.drift),
  }),
  membership: (random, { members }) => {
    // In a large cluster, many guests may come or go in one step.
    const times = members >= largeCluster.minMembers && random.chance(0.3) ? Math.floor(members / 3) : 1;
    return {
      type: 'change',
      asker: random.chance(0.6) ? 'leader' : random.below(anyNumber),
      demotes: random.chance(0.3),
      add: times * random.pick([0, 0, 1, 2, 2, 3]),
      remove: random.chance(0.5)
        ? []
        : Array.from({ length: times * random.pick([1, 2, 2]) }, () => drawTarget(random)),
    };
  },
  rejoin: (random, settings) =>
    random.chance(0.5)
      ? { type: 'rejoin', member: random.below(anyNumber), asker: random.below(anyNumber) }
      : {
          type: 'readmit',
          first: random.below(anyNumber),
          count: random.pick([2, Math.floor(settings.members / 2) + 1]),
          durationMs: random.between(2, 8) * settings.electionTimeoutMs,
        },
  replacement: (random) => ({ type: 'replace', member: drawTarget(random), asker: random.below(anyNumber) }),
  transfer: (random) => ({
    type: 'transfer',
    asker: random.chance(0.7) ? 'leader' : random.below(anyNumber),
    to: random.below(anyNumber),
  }),
  'leader-cut-off': (random, settings) => ({
    type: 'cut-off-leader',
    keeps: random.below(anyNumber),
    durationMs: random.between(1, 8) * settings.electionTimeoutMs,
  }),
  'restored-directory': (random) => ({
    type: 'restore-directory',
    member: drawTarget(random),
    asker: random.below(anyNumber),
    delayMs: random.mostlySmall(50, 3000),
  }),
  'impossible-number': (random) => ({
    type: 'impossible-number',
    member: drawTarget(random),
    field: random.below(anyNumber),
    number: random.below(impossibleNumbers.length),
  }),
  closing: (random, settings) => ({
    type: 'close',
    member: drawTarget(random),
    then: random.pick(['shuts-down', 'shuts-down', 'sleeps', 'stays-open'] as const),
    patienceMs: random.mostlySmall(100, 4000),
    durationMs: random.mostlySmall(20, settings.maxFaultMs),
  }),
  recovery: (random) => ({
    type: 'lose-majority',
    survivor: drawTarget(random),
    lost: random.below(2 ** 16),
    gone: random.below(2 ** 16) & random.below(2 ** 16),
    recoveryDelayMs: random.mostlySmall(1, 1000),
    joinDelayMs: random.mostlySmall(1, 1000),
    returnDelayMs: random.mostlySmall(1, 5000),
    newcomers: random.pick([1, 2, 2, 3]),
    invitesOld: random.chance(0.4),
    oldEpochContinues: random.chance(0.6),
  }),
};

/** Picks a member, with a bias towards the leader, because leader faults have the most impact. */
function drawTarget(random: Random): MemberTarget {
  const number = random.below(anyNumber);
  return random.chance(0.3) ? 'leader' : number;
}
