import { expect, it } from 'vitest';
import { messageOf } from '../../../src/member/errors.ts';
import { maxRepeatedShare, runDay } from './support/office-day.ts';

/** Fixed, because the share of repeated words in so few days varies by chance. main.ts runs any other seeds. */
const usualSeeds = Array.from({ length: 300 }, (_, i) => i + 1);
/** A merge meets lines in two orders while a keystroke is on its way to the log. */
const seeds = [...usualSeeds, 1_309];

it('laptops in changing rooms lose no word, agree in the end, and come to rest', () => {
  const days = seeds.map((seed) => {
    try {
      return runDay(seed);
    } catch (error) {
      throw new Error(`node test/notes/laptop/main.ts ${seed}: ${messageOf(error)}`, { cause: error });
    }
  });
  const rough = days.filter(({ kind }) => kind === 'rough');
  const sum = (key: 'words' | 'repeated'): number => rough.reduce((total, day) => total + day[key], 0);
  expect(sum('repeated')).toBeLessThanOrEqual(maxRepeatedShare * sum('words'));
});
