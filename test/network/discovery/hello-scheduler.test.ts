import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { HelloScheduler } from '../../../src/network/discovery/hello-scheduler.ts';
import { asMemberId } from '../../../src/raft/types.ts';

const peer = asMemberId('Bo');

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Each hello takes 100 ms. */
function startGreetings(succeeds: boolean): { greetings: HelloScheduler; startedAtMs: number[] } {
  const startedAtMs: number[] = [];
  const beganAtMs = performance.now();
  const greetings = new HelloScheduler(() => {
    startedAtMs.push(performance.now() - beganAtMs);
    return new Promise((resolve) => setTimeout(resolve, 100, succeeds));
  });
  return { greetings, startedAtMs };
}

test('40 peers are all sent a hello, at most 16 at a time', async () => {
  const { greetings, startedAtMs } = startGreetings(true);
  for (let count = 0; count < 40; count += 1) greetings.request(asMemberId(`peer ${count}`));
  expect(startedAtMs).toHaveLength(16);
  await vi.advanceTimersByTimeAsync(4_000);
  expect(startedAtMs).toHaveLength(40);
});

test('a failing hello is tried three times, with backoff', async () => {
  const { greetings, startedAtMs } = startGreetings(false);
  greetings.request(peer);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(startedAtMs).toEqual([0, 1_100, 3_200]);
});

test('the backoff carries over to the next request', async () => {
  const { greetings, startedAtMs } = startGreetings(false);
  greetings.request(peer);
  await vi.advanceTimersByTimeAsync(4_000);
  greetings.request(peer);
  await vi.advanceTimersByTimeAsync(4_000);
  expect(startedAtMs).toEqual([0, 1_100, 3_200, 7_300]);
});

test('a delayed hello is sent on time even if it is requested again, unless the peer says hello first', async () => {
  const { greetings, startedAtMs } = startGreetings(true);
  greetings.request(peer, 1_500);
  await vi.advanceTimersByTimeAsync(1_000);
  greetings.request(peer, 1_500);
  await vi.advanceTimersByTimeAsync(4_000);
  greetings.request(peer, 1_500);
  greetings.exchanged(peer);
  await vi.advanceTimersByTimeAsync(4_000);
  expect(startedAtMs).toEqual([1_500]);
});
