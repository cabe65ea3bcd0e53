import { expect, it } from 'vitest';
import { TypingPauses } from '../../../src/sync/routing/typing-pauses.ts';
import type { StampedNote } from '../../../src/notes/stamps/stamped-note.ts';
import { committed, edited, log } from '../../merge/apart.ts';

const start = committed('The hut costs 800.\nBring tea');
const mustWait = (theirs: StampedNote, own: StampedNote): boolean =>
  new TypingPauses({ fitByPosition: (_, done) => done(false) }).mustWait('merge', { note: 'note', theirs, own }, 0);

it('a merge waits while both sides are typing on the same line', () => {
  expect(mustWait(edited(start, 'Ana', ['{800>7}'], log), edited(start, 'Bo', ['{800>950}']))).toBe(true);
});

it('a merge does not wait for a line that an earlier merge merely restamped', () => {
  const brought = edited(start, 'Bo', ['tea{> and}']);
  const stamp = { writer: 'merger', step: 1 };
  const merged = {
    ...brought,
    runs: brought.runs.restamp(1, { ...brought.runs.slice(1)[0]!, stamp }),
    vector: new Map([...brought.vector, [stamp.writer, stamp.step]]),
  };
  expect(mustWait(merged, edited(brought, 'Bo', ['and{> milk}'], 'Bo again'))).toBe(false);
});
