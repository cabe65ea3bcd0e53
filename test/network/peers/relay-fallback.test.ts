import { expect, test } from 'vitest';
import { headStartMs } from '../../../src/network/peers/relay-fallback.ts';

test('a classroom-sized cluster allows for slow handshakes before looking for a relay', () => {
  expect(headStartMs(39, false)).toBe(10_550);
});

test('a relay is sought quickly in a small cluster, or for a peer that was relayed before', () => {
  expect([headStartMs(8, false), headStartMs(39, true)]).toEqual([1_250, 1_250]);
});
