import { expect, it } from 'vitest';
import { fixedSeed } from '../../seeded-random.ts';
import { playSharingDay } from './day.ts';

// The steps of the days 829, 969 and 1478 can make the decision to share a note faster than its text.
const daySeeds = [...Array.from({ length: 10 }, (_, i) => fixedSeed(1) + i), 829, 969, 1478];

it.each(daySeeds)('a visitor is sent no word that was not meant for the link (seed %i)', async (seed) => {
  const { problems, words } = await playSharingDay(seed);
  expect(problems, `node test/virtual/visitors/main.ts ${seed}`).toEqual([]);
  expect(Math.min(words.secret, words.sent)).toBeGreaterThan(0);
});
