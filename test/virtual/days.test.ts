import { expect, it } from 'vitest';
import { fixedSeed } from '../support/seeded-random.ts';
import { playSectionsDay } from './days/own-sections/play-day.ts';
import { playRandomStory } from './days/random-story.ts';
import { sampleSize } from '../support/thorough.ts';

// Measuring the rate of repeated words needs thousands of seeds, so only `npm run fuzz -- days` checks it. These seeds stay
// fixed in the thorough run, because a rare day can hit the limitation on run-together characters in
// docs/development/merging.md.
const daySeeds = Array.from({ length: sampleSize(24) }, (_, i) => fixedSeed(1) + i);

it.each(daySeeds)(
  'no word is lost or torn, and the order of reconnection does not affect any line (seed %i)',
  async (seed) => {
    const { problems, words } = await playRandomStory(seed);
    expect(problems, `npm run fuzz -- days --seeds ${seed}`).toEqual([]);
    expect(words).toBeGreaterThan(0);
  },
);

it.each(daySeeds)('each section ends as its author left it, and opens after any restart (seed %i)', async (seed) => {
  const { problems } = await playSectionsDay(seed);
  expect(problems, `npm run fuzz -- days --own-sections --seeds ${seed}`).toEqual([]);
});
