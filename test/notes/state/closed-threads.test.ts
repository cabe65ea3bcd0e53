import { expect, it } from 'vitest';
import { applyThreadChanges } from '../../../src/notes/state/closed-threads.ts';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import { limits, type ClosedThread, type Command } from '../../../src/notes/types.ts';
import { machineWithNote, note } from '../support/commands.ts';

const thread: ClosedThread = {
  id: 'k3f9x2',
  outcome: 'resolved',
  by: 'Ana',
  atMs: 5,
  passage: '椅子',
  prefix: 'We need ',
  suffix: '.',
  line: 1,
  comments: ['{>>How many?<<}'],
};
const record = (closed: ClosedThread): Command => ({
  type: 'record-threads',
  note,
  sequence: 1,
  threads: { closed: [closed], retracted: [] },
});
const closeAll = (closed: ClosedThread[]) => applyThreadChanges([], { closed, retracted: [] });

it('closed threads are in the snapshot and the digest', () => {
  const [machine, other] = [machineWithNote(), machineWithNote()];
  machine.run(record(thread));
  other.run(record({ ...thread, by: 'Bo' }));
  expect(machine.digest()).not.toBe(other.digest());
  const restored = restoreState(machine.capture().chunks());
  expect([restored.find(note)?.closedThreads ?? [], restored.digest()]).toEqual([[thread], machine.digest()]);
});

it.each([
  ['at feature level 5', 5, thread],
  ['with half a surrogate pair', 6, { ...thread, passage: '\ud83d' }],
  ['with a negative time', 6, { ...thread, atMs: -1 }],
])('a closed-thread record %s is rejected', (_case, level, closed) => {
  expect(machineWithNote('Plan', level).run(record(closed)).outcome).toEqual({
    type: 'no-effect',
    reason: 'bad-command',
  });
});

it('an acceptance wins over a rejection, unless the same person changed their mind', () => {
  const outcomeAfter = (by: string) =>
    closeAll([
      { ...thread, outcome: 'accepted' },
      { ...thread, outcome: 'rejected', by },
    ])[0]!.outcome;
  expect([outcomeAfter('Bo'), outcomeAfter('Ana')]).toEqual(['accepted', 'rejected']);
});

it('the oldest closed threads are dropped when their count or total length exceeds the limit', () => {
  const many = Array.from({ length: limits.closedThreads + 1 }, (_, i) => ({ ...thread, id: String(i) }));
  expect(closeAll(many)).toEqual(many.slice(1));
  const long = many.slice(0, 3).map((each) => ({ ...each, comments: ['x'.repeat(0.4 * limits.closedThreadsLength)] }));
  expect(closeAll(long).map(({ id }) => id)).toEqual(['1', '2']);
});
