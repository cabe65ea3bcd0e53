/**
 * The one scale of all random tests and long enumerations. CI checks a sample, and the thorough run checks everything.
 *
 *     RAFTPAD_SCALE=1     as many cases as the thorough run has
 *     RAFTPAD_SCALE=2     twice as many, to search after a risky change
 */

/** True in the thorough run. Tests that check a sample in CI then check everything. */
export const isThorough = process.env['RAFTPAD_THOROUGH'] === 'true';

const scaleInCi = 1 / 5;
const givenScale = process.env['RAFTPAD_SCALE'];
const scale = Number(givenScale ?? (isThorough ? 1 : scaleInCi));
if (!(scale > 0 && scale < Infinity))
  throw new Error(`RAFTPAD_SCALE is "${givenScale}". Use a number such as 1 or 20.`);

/** Returns how many of `count` random cases to run: a fifth in CI, and all in the thorough run. Scale thresholds with the result. */
export function sampleSize(count: number): number {
  return Math.max(1, Math.round(count * scale));
}

/** The distance between the crash points or offsets that a test tries: 5 in CI, and 1 in the thorough run. */
export const sampleStride = Math.max(1, Math.round(1 / scale));

/** Includes these cases only in the thorough run: `[inEveryRun, ...thoroughOnly(slowCase, otherSlowCase)]`. */
export function thoroughOnly<const Case>(...cases: readonly Case[]): readonly Case[] {
  return isThorough ? cases : [];
}
