import { expect, it } from 'vitest';
import { AdaptiveElectionTimeout } from '../../src/raft/adaptive-election-timeout.ts';
import { lanTiming } from '../../src/raft/types.ts';

it("the election timeout grows to three times a slow fsync's duration, then halves every five seconds", () => {
  const electionTimeout = new AdaptiveElectionTimeout(lanTiming);
  electionTimeout.recordSync(800, 0);
  expect([0, 5_000, 10_000, 60_000].map((atMs) => electionTimeout.timeoutMs(atMs))).toEqual([2_400, 1_200, 600, 600]);
});

it('a single stall only doubles the timeout, however many responses it delayed, and a second stall raises it further', () => {
  const electionTimeout = new AdaptiveElectionTimeout(lanTiming);
  for (let answers = 0; answers < 5; answers++) electionTimeout.recordDelay('others', 2_000, 0);
  expect(electionTimeout.timeoutMs(0)).toBe(1_200);
  electionTimeout.recordDelay('others', 2_000, 2_000);
  expect(electionTimeout.timeoutMs(2_000)).toBeGreaterThan(1_800);
});

it('a long outage does not raise the timeout', () => {
  const electionTimeout = new AdaptiveElectionTimeout(lanTiming);
  electionTimeout.recordDelay('others', 60_000, 0);
  expect(electionTimeout.timeoutMs(0)).toBe(600);
});

it('each failed term doubles the timeout, until the group commits again', () => {
  const electionTimeout = new AdaptiveElectionTimeout(lanTiming);
  const afterFailure = (): number => {
    electionTimeout.backOff();
    return electionTimeout.timeoutMs(0);
  };
  expect(Array.from({ length: 4 }, afterFailure)).toEqual([1_200, 2_400, 4_800, 4_800]);
  electionTimeout.resetBackOff();
  expect(electionTimeout.timeoutMs(0)).toBe(600);
});

it('the timeout never changes if its minimum equals its maximum, as in the lab', () => {
  const electionTimeout = new AdaptiveElectionTimeout({ ...lanTiming, longestElectionTimeoutMs: 600 });
  electionTimeout.recordSync(500, 0);
  electionTimeout.backOff();
  expect([electionTimeout.timeoutMs(0), electionTimeout.quorumTimeoutMs(0)]).toEqual([600, 600]);
});
