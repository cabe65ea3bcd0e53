import { expect, it } from 'vitest';
import { Patience } from '../../src/raft/patience.ts';
import { lanTiming } from '../../src/raft/types.ts';

it('the timeout is three slow syncs long, and halves every five seconds', () => {
  const patience = new Patience(lanTiming);
  patience.metSync(800, 0);
  expect([0, 5_000, 10_000, 60_000].map((atMs) => patience.timeoutMs(atMs))).toEqual([2_400, 1_200, 600, 600]);
});

it('one silence only doubles the timeout, also if several answers end it, and the next one raises it further', () => {
  const patience = new Patience(lanTiming);
  for (let answers = 0; answers < 5; answers++) patience.met('others', 2_000, 0);
  expect(patience.timeoutMs(0)).toBe(1_200);
  patience.met('others', 2_000, 2_000);
  expect(patience.timeoutMs(2_000)).toBeGreaterThan(1_800);
});

it('a long break changes nothing', () => {
  const patience = new Patience(lanTiming);
  patience.met('others', 60_000, 0);
  expect(patience.timeoutMs(0)).toBe(600);
});

it('each failed term doubles the timeout, until the group commits again', () => {
  const patience = new Patience(lanTiming);
  const afterFailure = (): number => {
    patience.backOff();
    return patience.timeoutMs(0);
  };
  expect(Array.from({ length: 4 }, afterFailure)).toEqual([1_200, 2_400, 4_800, 4_800]);
  patience.endBackOff();
  expect(patience.timeoutMs(0)).toBe(600);
});

it('a fixed timing, as in the lab, stays fixed', () => {
  const patience = new Patience({ ...lanTiming, longestElectionTimeoutMs: 600 });
  patience.metSync(500, 0);
  patience.backOff();
  expect([patience.timeoutMs(0), patience.quorumTimeoutMs(0)]).toEqual([600, 600]);
});
