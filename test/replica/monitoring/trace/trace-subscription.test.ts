import { afterEach, expect, it, vi } from 'vitest';
import type { Events } from '../../../../src/api/contract.ts';
import { TraceRecorder } from '../../../../src/replica/monitoring/trace/trace-recorder.ts';
import { TraceSubscription } from '../../../../src/replica/monitoring/trace/trace-subscription.ts';
import { Raft } from '../../../../src/raft/raft.ts';
import { createCluster } from '../../../../src/raft/initial-state.ts';
import { asMemberId, lanTiming } from '../../../../src/raft/types.ts';

afterEach(() => vi.useRealTimers());

it('a slow watcher misses events, and then gets the current state', () => {
  vi.useFakeTimers();
  const self = asMemberId('ana');
  const restored = createCluster(self);
  const raft = new Raft({ self, random: () => 0.5, timing: lanTiming, restored, now: 0 });
  const recorder = new TraceRecorder(raft);
  const cluster = { parts: { consensus: { recorder } }, members: () => [self] };
  const batches: Events['trace'][] = [];
  let isBehind = false;
  const watch = new TraceSubscription({
    network: { self, isConnected: () => false, watch: () => Promise.reject(new Error('there is no other member')) },
    cluster: () => cluster,
    watcher: { isBehind: () => isBehind, notify: (_topic, batch) => void batches.push(batch) },
  });
  const types = () => batches.splice(0).flatMap(({ lines }) => lines.map(({ event }) => event.type));
  vi.advanceTimersByTime(1_000);
  expect(types()).toEqual(['state']);

  const store = (count: number): void => {
    for (let index = 1; index <= count; index += 1) recorder.stored(index, 1);
  };
  isBehind = true;
  store(10);
  vi.advanceTimersByTime(60_000);
  expect(batches).toEqual([]);
  isBehind = false;
  vi.advanceTimersByTime(1_000);
  expect(types()).toHaveLength(10);

  isBehind = true;
  store(100_000);
  vi.advanceTimersByTime(60_000);
  isBehind = false;
  vi.advanceTimersByTime(1_000);
  expect(types()).toEqual(['state']);
  watch.stop();
});
