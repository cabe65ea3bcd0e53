import timers from 'node:timers/promises';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { TracedEvent } from '../../../../src/api/cluster/trace.ts';
import { decodeTraceAnswer, encodeTraceAsk } from '../../../../src/replica/monitoring/trace/trace-codec.ts';
import { TraceRecorder } from '../../../../src/replica/monitoring/trace/trace-recorder.ts';
import { TraceSender } from '../../../../src/replica/monitoring/trace/trace-sender.ts';
import { TraceSubscription } from '../../../../src/replica/monitoring/trace/trace-subscription.ts';
import { createCluster } from '../../../../src/raft/initial-state.ts';
import { Raft } from '../../../../src/raft/raft.ts';
import { asMemberId, lanTiming, type Effect, type Input, type Message } from '../../../../src/raft/types.ts';
import { replaceBuiltIn } from '../../../support/replace-built-in.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

const idOf = (number: number) => asMemberId(`12D3KooW${String(number).replace('0', 'o').padEnd(44, 'x')}`);
const self = idOf(1);
const leader = idOf(2);
const range = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, n) => from + n);

/** Creates a follower's trace recorder, with helpers that simulate the steps of its Raft core. */
function follower(members: number) {
  const raft = new Raft({ self, random: () => 0.5, timing: lanTiming, restored: createCluster(self), now: 0 });
  const voters = range(1, members).map(idOf);
  const configuration = { ...raft.status().configuration, voters };
  const recorder = new TraceRecorder({
    status: () => ({ ...raft.status(), role: 'follower', configuration }),
    electionStatus: () => raft.electionStatus(),
    entries: () => [],
  });
  const step = (input: object, ...effects: object[]): void => recorder.stepped(input as Input, effects as Effect[]);
  const trace = (event: object): void => step({ type: 'tick' }, { type: 'trace', event });
  const replicate = (index: number): void => {
    const entries = [{ index, term: 1, kind: 'command' }];
    step(
      { type: 'message', from: leader, message: { type: 'append-request', event: index, entries } },
      { type: 'persist', resetTo: null, truncateFrom: null, entries },
      { type: 'trace', event: { type: 'append' } },
    );
    recorder.stored(index, 1);
    recorder.sent(leader, { type: 'append-accepted', event: index, term: 1, matchIndex: index } as Message);
    trace({ type: 'commit', index });
  };
  return { recorder, voters, configuration, step, trace, replicate };
}

function brief(event: TracedEvent): string {
  if (event.type === 'appended') return `appended ${event.from}-${event.to}`;
  return `${event.type} ${'index' in event ? event.index : 'id' in event ? event.id : ''}`.trim();
}

const round = (from: number, to: number): string[] => [
  `received ${to}`,
  `appended ${from}-${to}`,
  ...['stored', 'sent', 'committed'].map((type) => `${type} ${to}`),
];

/** Replicates commands 3 to 23, calls `then`, and returns the traced events. */
function eventsOfTyping(members: number, then: (member: ReturnType<typeof follower>) => void): string[] {
  const member = follower(members);
  const feed = member.recorder.watch();
  feed.take(1);
  range(3, 23).forEach(member.replicate);
  then(member);
  return feed.take(1_000).map(({ event }) => brief(event));
}

const sampled = [...round(3, 3), ...round(4, 10), ...round(11, 20), 'appended 21-23', 'stored 23', 'committed 23'];

it('in a cluster of nine, every command is traced', () => {
  expect(eventsOfTyping(9, () => undefined)).toEqual(range(3, 23).flatMap((index) => round(index, index)));
});

it('in a cluster of ten, only every tenth command and the first after a pause are traced, but the traced log has no gaps', () => {
  const events = eventsOfTyping(10, ({ replicate }) => {
    vi.advanceTimersByTime(1_000);
    replicate(24);
  });
  expect(events).toEqual([...sampled, ...round(24, 24)]);
});

it('a role change is traced after all earlier commands', () => {
  const events = eventsOfTyping(40, ({ trace }) => trace({ type: 'role', role: 'candidate', term: 2, leader: null }));
  expect(events).toEqual([...sampled, 'role']);
});

it('in a cluster of 40, a member sends only its most recent role changes, then batches events for two seconds', async () => {
  const pauses: number[] = [];
  replaceBuiltIn(timers, 'setTimeout', (ms: number) => Promise.resolve(void pauses.push(ms)));
  const { recorder, configuration, trace, replicate } = follower(40);
  for (const term of range(1, 150)) {
    trace({ type: 'role', role: 'follower', term, leader });
    trace({ type: 'configuration', index: term, configuration });
  }
  const sender = new TraceSender(recorder);
  const next = async () => decodeTraceAnswer(await sender.answer(encodeTraceAsk({ afterMs: null }))).events;
  expect((await next()).map(({ event }) => event.type === 'role' && event.term)).toEqual(range(51, 150));
  expect((await next()).map(({ event }) => event.type)).toEqual(['state']);
  replicate(3);
  await next();
  expect(pauses).toEqual([2_000]);
});

it('a watcher delays its own events until those from 39 other members have had time to arrive', () => {
  const { recorder, voters } = follower(40);
  const cluster = { parts: { consensus: { recorder } }, members: () => voters };
  const notify = vi.fn();
  const watch = new TraceSubscription({
    network: { self, isConnected: () => false, watch: () => Promise.reject(new Error('nobody is connected')) },
    cluster: () => cluster,
    watcher: { isBehind: () => false, notify },
  });
  vi.advanceTimersByTime(2_100);
  expect(notify).not.toHaveBeenCalled();
  vi.advanceTimersByTime(200);
  expect(notify).toHaveBeenCalledOnce();
  watch.stop();
});
