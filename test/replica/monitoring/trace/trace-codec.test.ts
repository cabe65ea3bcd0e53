import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { TracedState } from '../../../../src/api/cluster/trace.ts';
import type { RecordedEvent } from '../../../../src/replica/monitoring/trace/recorded-event.ts';
import { decodeTraceAnswer, encodeTraceAnswer } from '../../../../src/replica/monitoring/trace/trace-codec.ts';
import { DecodeError } from '../../../../src/wire/checks.ts';
import { sampleSize } from '../../../support/thorough.ts';

const ana = '12D3KooWAna';
const bo = '12D3KooWBo';
const chen = '12D3KooWChen';
const entries = { from: 1, to: 9, term: 4, kind: 'command' } as const;
const log = { commitIndex: 3, lastIndex: 9, durableIndex: 8, snapshotIndex: 0, log: [entries] };
const group = { voters: [ana, bo], votersOutgoing: [ana], learners: [chen] };
const state: TracedState = { role: 'leader', term: 4, leader: ana, votedFor: null, ...log, ...group };

const all: readonly RecordedEvent['event'][] = [
  { type: 'state', ...state },
  { type: 'state', ...state, role: 'pre-candidate', leader: null, votedFor: bo },
  { type: 'role', role: 'follower', term: 0, leader: null },
  { type: 'role', role: 'candidate', term: 5, leader: null },
  { type: 'vote', term: 5, candidate: bo, granted: true, isPreVote: false },
  { type: 'heartbeat', term: 5 },
  { type: 'sent', id: 1, to: bo, kind: 'entries', term: 5, index: 10 },
  { type: 'received', id: 1, from: chen },
  { type: 'appended', from: 1, to: 3, term: 5, kind: 'no-op' },
  { type: 'truncated', from: 2 },
  { type: 'stored', index: 3, tookMs: 0.25 },
  { type: 'committed', index: 0 },
  { type: 'group', index: 7, ...group },
  { type: 'transfer', to: ana },
  { type: 'snapshot-taken', index: 7 },
  { type: 'snapshot-installed', index: 8 },
  { type: 'snapshot-sent', index: 8, to: bo },
  { type: 'stepped-down', reason: 'no-quorum' },
];
const answer = {
  events: all.map((event, at) => ({ atMs: 1_800_000_000_000.25 + at, event })),
  isPast: false,
  sentAtMs: 1_800_000_000_100.5,
  heldMs: 0,
};

describe('encoded trace events', () => {
  it('round-trip unchanged', () => {
    expect(decodeTraceAnswer(encodeTraceAnswer(answer))).toEqual(answer);
  });

  it('either decode validly or cause an error when corrupted', async () => {
    const bytes = encodeTraceAnswer(answer);
    const damage = fc.array(fc.tuple(fc.nat(bytes.length - 1), fc.nat(255)), { minLength: 1, maxLength: 5 });
    await fc.assert(
      fc.property(damage, (changes) => {
        const damaged = Uint8Array.from(bytes);
        for (const [at, value] of changes) damaged[at] = value;
        try {
          const { events } = decodeTraceAnswer(damaged);
          expect(decodeTraceAnswer(encodeTraceAnswer({ ...answer, events })).events).toEqual(events);
        } catch (error) {
          expect(error).toBeInstanceOf(DecodeError);
        }
      }),
      { numRuns: sampleSize(10_000) },
    );
  });
});
