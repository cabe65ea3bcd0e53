import { expect, it } from 'vitest';
import { encodeDelta, applyDelta } from '../../../src/sync/drafts/byte-delta.ts';
import { Random, seeds } from '../../notes/support/random.ts';
import { sampleSize } from '../../support/thorough.ts';

it.each(seeds(sampleSize(25)))('a few changes to a large buffer produce a short delta (RAFTPAD_SEED=%i)', (seed) => {
  const random = new Random(seed);
  const earlier = Uint8Array.from({ length: 10_000 }, () => random.below(256));
  const changed = [...earlier];
  for (let i = 0; i < 3; i += 1) changed.splice(random.below(changed.length), random.below(50), 1, 2, 3);
  const delta = encodeDelta(Uint8Array.from(changed), earlier);
  expect(delta.length).toBeLessThan(400);
  expect([...applyDelta(earlier, delta, 20_000)!]).toEqual(changed);
});

it('a delta is rejected if it is truncated, refers to missing bytes, or produces too many', () => {
  const earlier = new Uint8Array(100);
  expect(applyDelta(earlier, Uint8Array.of(0, 0, 100, 0, 0, 100), 200)).toHaveLength(200);
  expect(applyDelta(earlier, Uint8Array.of(0, 0, 100, 0, 0, 100), 199)).toBeNull();
  expect(applyDelta(earlier, Uint8Array.of(0, 1, 100), 200)).toBeNull();
  expect(applyDelta(earlier, Uint8Array.of(5, 1), 200)).toBeNull();
});
