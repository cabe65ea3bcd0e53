import { expect, test } from 'vitest';
import { headStartMs } from '../../../src/network/peers/detours.ts';

test('a class gives slow handshakes time before it looks for a relay', () => {
  expect(headStartMs(39, false)).toBe(10_550);
});

test('a small cluster and a peer that was relayed get a relay soon', () => {
  expect([headStartMs(8, false), headStartMs(39, true)]).toEqual([1_250, 1_250]);
});
