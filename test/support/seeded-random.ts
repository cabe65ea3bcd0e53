/**
 * The seeds of all tests. Without RAFTPAD_SEED they are fixed, so that CI runs the same cases every time.
 *
 *     RAFTPAD_SEED=7,12     only these seeds, to repeat a failure
 *     RAFTPAD_SEED=5000..   as many seeds as each test needs, from this one on. The thorough run draws a fresh start
 */
export { seededRandom } from '../../src/simulation/shared/random.ts';

/** Returns the listed seeds, or `count` consecutive ones. */
export function seeds(count: number): number[] {
  const given = process.env['RAFTPAD_SEED'] ?? '1..';
  if (/^\d+\.\.$/.test(given)) return Array.from({ length: count }, (_, i) => Number.parseInt(given) + i);
  if (/^-?\d+(,-?\d+)*$/.test(given)) return given.split(',').map(Number);
  throw new Error(`RAFTPAD_SEED is "${given}". Use seeds such as 7,12 or a first seed such as 5000..`);
}

export function oneSeed(): number {
  return seeds(1)[0]!;
}

/**
 * Returns `usual` unless RAFTPAD_SEED lists specific seeds. For tests whose seed must stay fixed even in the thorough
 * run.
 */
export function fixedSeeds(usual: number): number[] {
  return (process.env['RAFTPAD_SEED'] ?? '..').endsWith('..') ? [usual] : seeds(1);
}

export function fixedSeed(usual: number): number {
  return fixedSeeds(usual)[0]!;
}
