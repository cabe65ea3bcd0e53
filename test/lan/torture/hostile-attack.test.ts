import { expect, test } from 'vitest';
import { oneSeed } from '../../support/seeded-random.ts';
import { attackHonestMembers } from './hostile-attack.ts';

/** Generous, because other tests compete for the CPU. `npm run fuzz -- torture --hostile` allows 3 s. */
const leaderlessLimitMs = 10_000;

test('honest members survive a hostile one, lose no line, and have a leader soon after its removal', async () => {
  const seed = oneSeed();
  const repeat = `npm run fuzz -- torture --hostile --minutes 0.1 --seeds ${seed}`;
  console.log(repeat);
  const figures = await attackHonestMembers({ seed, totalMs: 1, roundMs: 10_000, leaderlessMs: 0 }, () => undefined);
  expect(figures.frames, repeat).toBeGreaterThan(50);
  expect(figures.longestWithoutLeaderMs, repeat).toBeLessThan(leaderlessLimitMs);
});
