/** True in the thorough run. Tests that check a sample in CI then check everything. */
export const isThorough = process.env['RAFTPAD_THOROUGH'] === 'true';

/** Returns how many of `count` random cases to run: a third in CI, and all in the thorough run. Scale thresholds with the result. */
export function sampleSize(count: number): number {
  return isThorough ? count : Math.ceil(count / 3);
}

/** Includes these cases only in the thorough run: `[inEveryRun, ...thoroughOnly(slowCase, otherSlowCase)]`. */
export function thoroughOnly<const Case>(...cases: readonly Case[]): readonly Case[] {
  return isThorough ? cases : [];
}
