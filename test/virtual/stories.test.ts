import { describe, expect, it } from 'vitest';
import { fixedSeed } from '../support/seeded-random.ts';
import { failuresIn, playReconnections, stories } from './stories/all-returns.ts';
import { delays } from './stories/delays.ts';
import { defaultOrder, orders } from './stories/orders.ts';
import { playStory } from './stories/play-story.ts';
import { regressionStories } from './stories/regression-stories.ts';
import { isThorough } from '../support/thorough.ts';

const seed = fixedSeed(1);
const otherOrders = orders.filter((order) => order !== defaultOrder);

// `npm run fuzz -- stories` plays every story in every order and with other seeds, which takes some minutes.
describe(`each story ends correct or flagged, with the same lines as in the calm order (seed ${seed})`, () => {
  for (const [position, story] of stories.entries()) {
    const order = otherOrders.at((position + seed) % otherOrders.length)!;
    const delay = delays.at((position + seed) % delays.length)!;
    it(`${story.name}: calm, ${order.name}, and ${delay.name}`, async () => {
      // CI divides the two timings between the two roles, unless the story has failed before.
      const isWhole = isThorough || regressionStories.includes(story);
      const returns = isWhole
        ? await playReconnections(story, seed, [defaultOrder, order, delay])
        : await playReconnections(story, seed, [defaultOrder, order], [defaultOrder, delay]);
      expect(failuresIn(returns)).toEqual([]);
    });
  }
});

it(`five words added to a line whose day was changed are merged in every order (seed ${seed})`, async () => {
  const story = stories.find(({ name }) => name.includes('five words'))!;
  expect(failuresIn(await playReconnections(story, seed))).toEqual([]);
});

it.each(orders.filter(({ snapshots }) => snapshots !== undefined))(
  'the order "$name" sends a snapshot',
  async (order) => {
    const { fault, snapshotsSent } = await playStory(stories[0]!, order, 1);
    expect(fault).toBeNull();
    expect(snapshotsSent).toBeGreaterThan(0);
  },
);
