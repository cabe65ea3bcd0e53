import { randomBytes, randomInt } from 'node:crypto';

/** The random choices of one laptop. Tests in virtual time derive them from a seed. */
export interface Randomness {
  /** Returns a number from 0 up to, but not including, 1. */
  readonly fraction: () => number;
  readonly bytes: (count: number) => Buffer;
}

/** The largest range of `randomInt`. */
const fractions = 2 ** 48 - 1;

/** Nobody can predict these values, so they also serve as secrets. */
export const systemRandomness: Randomness = {
  fraction: () => randomInt(fractions) / fractions,
  bytes: (count) => randomBytes(count),
};
