import { describe, expect, it } from 'vitest';
import type { TracedEvent, TraceLine } from '../../../../src/api/cluster/trace.ts';
import { CausalEventMerger } from '../../../../src/replica/monitoring/trace/causal-event-merger.ts';

const nowMs = 1_000_000;
/** A time at which every buffered event is ready to be released. */
const laterMs = nowMs + 2_000;

const line = (member: string, atMs: number, event: TracedEvent): TraceLine => ({ member, atMs, event });
const sent = (id: number): TracedEvent => ({ type: 'sent', id, to: 'bo', kind: 'vote-request', term: 1, index: 0 });
const received = (id: number, from = 'ana'): TracedEvent => ({ type: 'received', id, from });
const committed = (index: number): TracedEvent => ({ type: 'committed', index });

describe('ordering events from several members', () => {
  const eventsOf = (lines: readonly TraceLine[]) => lines.map(({ event }) => event);

  it('causally unrelated events are ordered by time', () => {
    const order = new CausalEventMerger();
    order.add('ana', [line('ana', 10, committed(1)), line('ana', 30, committed(3))]);
    order.add('bo', [line('bo', 20, committed(2)), line('bo', 40, committed(4))]);
    expect(eventsOf(order.take(nowMs, 10))).toEqual([1, 2, 3, 4].map(committed));
  });

  it('a message is received after it was sent, even if the clocks say the opposite', () => {
    const order = new CausalEventMerger();
    order.add('ana', [line('ana', nowMs + 5, sent(7))]);
    order.add('bo', [line('bo', nowMs, received(7)), line('bo', nowMs + 1, committed(1))]);
    const lines = order.take(laterMs, 10);
    expect(eventsOf(lines)).toEqual([sent(7), received(7), committed(1)]);
    expect(lines.map(({ atMs }) => (atMs - nowMs).toFixed(3))).toEqual(['5.000', '5.001', '5.002']);
  });

  it("a received message waits for its sender's events, but not forever", () => {
    const order = new CausalEventMerger();
    order.add('ana', []);
    order.add('bo', [line('bo', nowMs, received(7)), line('bo', nowMs, committed(1))]);
    expect(order.take(nowMs + 200, 10)).toEqual([]);
    order.add('ana', [line('ana', nowMs, sent(7))]);
    expect(eventsOf(order.take(nowMs + 300, 10))).toEqual([sent(7), received(7), committed(1)]);

    order.add('bo', [line('bo', nowMs + 300, received(8)), line('bo', nowMs + 300, committed(2))]);
    expect(eventsOf(order.take(laterMs, 10))).toEqual([committed(2)]);
  });
});
