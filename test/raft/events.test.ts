import { describe, expect, it } from 'vitest';
import { Raft } from '../../src/raft/raft.ts';
import { asEventId, asLogIndex, asTerm, type Effect, type Restored } from '../../src/raft/types.ts';
import { A, B, appendRequest, configurationOf, entry, logOf, timing } from './support/test-member.ts';

const lost: Restored = {
  hardState: { epoch: 0, term: asTerm(4), votedFor: B, commitIndex: asLogIndex(2) },
  snapshot: null,
  entries: logOf([1, 1, 3], configurationOf([A, B, B])),
};

describe('Each trace event', () => {
  const step = (traceSteps: boolean) => {
    const restored = { ...lost, entries: logOf([1], configurationOf([A, B])) };
    const raft = new Raft({ self: A, random: () => 0, timing, restored, now: 0, traceSteps });
    const body = appendRequest({ term: 4, previous: [1, 1], entries: [entry(2, 4)] });
    return raft.step({ type: 'message', from: B, message: { ...body, epoch: 0, event: asEventId(77) } }, 0).effects;
  };
  const traces = (effects: readonly Effect[]) => effects.flatMap((effect) => (effect.type === 'trace' ? [effect] : []));

  it('records the first event of its step as its cause, and each message carries the ID of its event', () => {
    const effects = step(true);
    const [first, ...others] = traces(effects);
    expect(first).toMatchObject({ id: 1, cause: null, event: { type: 'message-received', from: B, sent: 77 } });
    for (const { cause } of others) expect(cause).toBe(1);
    const sent = effects.flatMap((effect) => (effect.type === 'send' ? [effect.message.event] : []));
    expect(sent).toEqual(traces(effects).flatMap(({ id, event }) => (event.type === 'message-sent' ? [id] : [])));
    expect(others.map(({ event }) => event.type)).toContain('append');
  });

  it('has the same ID whether or not steps are traced', () => {
    const numbered = new Map(traces(step(true)).map(({ id, event }) => [id, event]));
    for (const { id, event } of traces(step(false))) expect(numbered.get(id)).toEqual(event);
  });
});
