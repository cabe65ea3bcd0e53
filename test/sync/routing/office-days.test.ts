import { expect, it } from 'vitest';
import { messageOf } from '../../../src/rpc/errors.ts';
import { maxDuplicateRate, runDay } from './support/office-day.ts';
import { sampleSize } from '../../support/thorough.ts';

/** Fixed seeds, because the rate of duplicated words is noisy over so few days. The `drafts` fuzz target runs others. */
const usualSeeds = Array.from({ length: sampleSize(500) }, (_, i) => i + 1);
/** With the extra seed, a merge sees lines in two different orders while a keystroke is in flight to the log. */
const seeds = [...usualSeeds, 1_309];

it('laptops under shifting partitions lose no words, converge, and go idle', () => {
  const days = seeds.map((seed) => {
    try {
      return runDay(seed);
    } catch (error) {
      throw new Error(`npm run fuzz -- drafts --seeds ${seed}: ${messageOf(error)}`, { cause: error });
    }
  });
  const rough = days.filter(({ kind }) => kind === 'rough');
  const sum = (key: 'words' | 'repeated'): number => rough.reduce((total, day) => total + day[key], 0);
  expect(sum('repeated')).toBeLessThanOrEqual(maxDuplicateRate * sum('words'));
});
