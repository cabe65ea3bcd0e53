import { expect, it } from 'vitest';
import { fixedSeed } from '../../support/seeded-random.ts';
import { playSharingDay } from './day.ts';
import { playRemarkDay } from './remark-day.ts';
import { playStrandedDay } from './stranded-day.ts';
import { sampleSize } from '../../support/thorough.ts';

const daySeeds = Array.from({ length: sampleSize(10) }, (_, i) => fixedSeed(1) + i);

it.each(daySeeds)('a visitor is never sent a word that was not meant for the link (seed %i)', async (seed) => {
  const { problems, words } = await playSharingDay(seed);
  expect(problems, `npm run fuzz -- visitors --seeds ${seed}`).toEqual([]);
  expect(Math.min(words.secret, words.sent)).toBeGreaterThan(0);
});

it.each(daySeeds)('a visitor is never sent a remark, a hidden comment or an unshared title (seed %i)', async (seed) => {
  const { problems, words } = await playRemarkDay(seed);
  expect(problems, `npm run fuzz -- visitors --seeds ${seed}`).toEqual([]);
  expect(Math.min(words.secret, words.sent)).toBeGreaterThan(0);
});

it.each(daySeeds)('a visitor is never sent words that a merge took out of a remark (seed %i)', async (seed) => {
  expect((await playStrandedDay(seed)).problems, `npm run fuzz -- visitors --seeds ${seed}`).toEqual([]);
});
