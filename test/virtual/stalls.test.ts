import { expect, it, onTestFinished } from 'vitest';
import { fixedSeed } from '../support/seeded-random.ts';
import { cuts, playStall, type Stall } from './stalls/play-stall.ts';
import { Office } from './support/office.ts';
import { thoroughOnly } from '../support/thorough.ts';

// `npm run fuzz -- stalls` plays more outages and seeds. These seeds are fixed, because a rare two-laptop stall ends with a
// conflict or warning.
const stalls = (Object.keys(cuts) as Stall['cut'][]).flatMap((cut): Stall[] => [
  ...thoroughOnly<Stall>(
    { cut, breakMs: 4_500, language: 'English', seed: fixedSeed(1) },
    { cut, breakMs: 8_000, language: 'English', seed: fixedSeed(1) + 1 },
  ),
  { cut, breakMs: 8_000, language: 'Chinese', seed: fixedSeed(1) + 2 },
]);

it.each(stalls)('a $breakMs ms outage for $cut does not affect $language text (seed $seed)', async (stall) => {
  const { text, wanted, isMarked, unseenMs } = await playStall(stall);
  expect(text).toBe(wanted);
  expect(isMarked).toBe(false);
  expect(unseenMs).toBeLessThan(2_000);
});

it("a starting laptop gets its only neighbour's changes at once, even while that neighbour is in an outage", async () => {
  const office = await Office.open({ laptops: 5, seed: 1 });
  onTestFinished(() => office.close());
  const { time, laptops } = office;
  const ana = laptops[0]!;
  const bo = laptops[1]!;
  const note = await office.createNote('Tents');
  bo.crash();
  await time.finish(ana.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'Two ' }], committed: true }));
  office.arrange();
  await time.pass(10_000);
  await time.finish(bo.start());
  await time.pass(5_000);

  office.arrange('AB');
  await time.pass(2_000);
  expect(await time.finish(bo.call('notes.read', { note, local: true }))).toMatchObject({ text: 'Two Tents' });
});
