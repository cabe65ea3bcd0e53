import { Random } from '../../../src/simulation/shared/random.ts';
import { faults } from './actions/faults.ts';
import { features, type ActionName, type Fault, type Feature } from './actions/features.ts';
import type { Settings } from './model/world.ts';

export interface Step {
  readonly id: number;
  readonly action: ActionName | 'heal' | 'checkFreshMembers';
  /** The index of the laptop that takes the step. */
  readonly who: number;
  readonly seed: number;
  /** The time until the next step, which starts even if this one is still running. */
  readonly thenMs: number;
}

/** A plan is plain data, so that shrinking can remove any step. */
export interface Plan {
  readonly settings: Settings;
  readonly steps: readonly Step[];
}

/** Overrides a seed's choice of features and faults. */
export interface Mix {
  readonly with?: readonly (Feature | Fault)[];
  readonly without?: readonly (Feature | Fault)[];
}

const stepCount = 90;
const pausesMs = [3, 30, 100, 100, 100, 100, 100, 100, 400, 2_000];
/** Long enough for laptops to notice that they have lost their majority. */
const outageMs = 7_000;
/** Long enough for members to take a snapshot because nobody is typing. */
const breakMs = 30_000;
/** One step of every 25th seed takes a note close to its size limit. */
const seedsPerLargeNote = 25;
const fillingStep = 40;
const usualChance = 0.28;
const chances: Partial<Record<Feature | Fault, number>> = { writing: 0.7, partition: 0.9, recovery: 0 };

/** Generates a seed's plan. Each seed disables most features and faults, so that the remaining ones interact often. */
export function planOf(seed: number, mix: Mix = {}): Plan {
  const random = new Random(seed);
  const isOn = (name: Feature | Fault): boolean =>
    (random.chance(chances[name] ?? usualChance) || mix.with?.includes(name) === true) &&
    mix.without?.includes(name) !== true;
  const enabled = (Object.keys(features) as Feature[]).filter(isOn);
  const injected = (Object.keys(faults) as Fault[]).filter(isOn);
  const settings: Settings = {
    seed,
    laptops: random.chance(0.03) ? 6 : random.pick([2, 3, 3, 3, 3, 3, 4, 5]),
    hasSpare: enabled.includes('joining'),
    votes: random.pick(['keep', 'keep', 'keep', 'shrink']),
    snapshotEvery: random.pick([12, 50_000, 50_000]),
    snapshotsAtPauses: seed % 4 === 0,
    syncMs: random.pick([0, 10]),
    editsIn: random.chance(0.4) || enabled.includes('typing') ? 'windows' : 'scripts',
  };
  // Even seeds leave the logs alone, so that rejoins also read them.
  const operations = enabled
    .flatMap((name) => Object.keys(features[name]) as ActionName[])
    .filter((action) => action !== 'compactLogs' || seed % 2 === 1);
  return { settings, steps: stepsOf(settings, ['create', ...operations], injected, random) };
}

function stepsOf(
  { seed, laptops, hasSpare, snapshotsAtPauses }: Settings,
  operations: readonly ActionName[],
  injected: readonly Fault[],
  random: Random,
): Step[] {
  const steps: Step[] = [];
  let who = 0;
  const add = (action: Step['action'], thenMs: number): void => {
    const id = steps.length + 1;
    const takesBreak = snapshotsAtPauses && (id === stepCount / 3 || action === 'crashInSnapshot');
    const fillsNote = seed % seedsPerLargeNote === 0 && id === fillingStep;
    steps.push({
      id,
      action: fillsNote ? 'fillNote' : action,
      who,
      seed: random.below(2 ** 30),
      thenMs: takesBreak ? breakMs : thenMs,
    });
  };
  const endRound = (): void => {
    if (operations.includes('compactLogs') && random.chance(0.5)) add('compactLogs', 2_000);
    add('heal', 0);
  };
  for (let count = 1 + random.below(3); count > 0; count--) add('create', 500);
  while (steps.length < stepCount) {
    if (random.chance(0.55)) who = random.below(laptops + Number(hasSpare));
    const isEarlyInRound = steps.length < 12 || steps.at(-1)?.action === 'heal';
    if (random.chance(0.02)) endRound();
    else if (injected.includes('partition') && random.chance(isEarlyInRound ? 0.2 : 0.04)) {
      const thenMs = random.pick([100, 2_000, outageMs, outageMs]);
      add('partition', thenMs);
      if (thenMs === outageMs && operations.includes('recover')) add('recover', 1_000);
    } else add(random.pick(injected.length > 0 && random.chance(0.1) ? injected : operations), random.pick(pausesMs));
  }
  endRound();
  if (random.chance(0.2)) add('checkFreshMembers', 0);
  return steps;
}
