import { oneSeed } from './seeded-random.ts';

/** True in the run before a release. Tests that check a sample in CI then check everything. */
export const isThorough = process.env['RAFTPAD_THOROUGH'] === 'true';

const samplesPerWhole = 3;

/** Returns a third of `count`, and all in a thorough run. For fresh seeds, of which each run of CI tries others. */
export function sampleSize(count: number): number {
  return isThorough ? count : Math.ceil(count / samplesPerWhole);
}

/** Returns every third case, and all in a thorough run. The seed chooses the first one. */
export function sampleOf<Case>(cases: readonly Case[]): Case[] {
  return cases.filter((_, position) => isThorough || (position + oneSeed()) % samplesPerWhole === 0);
}

/** Returns the variant that the seed chooses, and all in a thorough run. For a long story whose variants share most steps. */
export function oneVariantOf<Variant>(variants: readonly Variant[]): Variant[] {
  return variants.filter((_, position) => isThorough || (position + oneSeed()) % variants.length === 0);
}
