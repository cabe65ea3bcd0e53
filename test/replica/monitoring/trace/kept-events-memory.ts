import { RetainedEvents } from '../../../../src/replica/monitoring/trace/retained-events.ts';
import type { RecordedEvent } from '../../../../src/replica/monitoring/trace/recorded-event.ts';

/** Allocates a fresh string, as decoding a message would. */
const name = (seed: number): string => Buffer.from(`12D3KooW${String(seed).padStart(44, 'x')}`).toString('latin1');
export const events: Record<string, (seed: number) => RecordedEvent['event']> = {
  votes: (seed) => ({ type: 'vote', term: seed, candidate: name(seed), granted: false, isPreVote: true }),
  'configurations of 20 members': (seed) => {
    const voters = Array.from({ length: 20 }, (_, at) => name(seed * 20 + at));
    return { type: 'group', index: seed, voters, votersOutgoing: [], learners: [] };
  },
};

/** Needs a fresh process with `--expose-gc`, because the heap of a test worker contains remains of other tests. */
export function measure(kind: string): { bytes: number; lastNumber: number | undefined } {
  const before = heapBytes();
  const kept = new RetainedEvents();
  for (let seed = 0; seed < 100_000; seed += 1) kept.add({ atMs: seed, event: events[kind]!(seed) });
  return { bytes: heapBytes() - before, lastNumber: kept.after(0, 0, Infinity, 100_000).at(-1)?.number };
}

function heapBytes(): number {
  gc!();
  gc!();
  return process.memoryUsage().heapUsed;
}
