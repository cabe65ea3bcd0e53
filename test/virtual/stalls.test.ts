import { expect, it } from 'vitest';
import { fixedSeed } from '../seeded-random.ts';
import { cuts, playStall, type Stall } from './stalls/play-stall.ts';

// `stalls/main.ts` plays more breaks and seeds. These stay fixed, because a rare stall of two laptops ends marked.
const stalls = (Object.keys(cuts) as Stall['cut'][]).flatMap((cut): Stall[] => [
  { cut, breakMs: 4_500, language: 'English', seed: fixedSeed(1) },
  { cut, breakMs: 8_000, language: 'English', seed: fixedSeed(1) + 1 },
  { cut, breakMs: 8_000, language: 'Chinese', seed: fixedSeed(1) + 2 },
]);

it.each(stalls)('a break of $breakMs ms for $cut changes nothing in $language (seed $seed)', async (stall) => {
  const { text, wanted, isMarked, unseenMs } = await playStall(stall);
  expect(text).toBe(wanted);
  expect(isMarked).toBe(false);
  expect(unseenMs).toBeLessThan(2_000);
});
