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
  const machine = machineWithNote();
  const other = machineWithNote();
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

it.each([
  [9, ['discussion', 'rejected', 'answered', '1']],
  [8, ['answered', '0', '1', '2']],
])('at feature level %i, a full note keeps %j first', (level, expected) => {
  const suggestion = '{>>"nine" → "ten"<<}';
  const accepted = (id: string): ClosedThread => ({ ...thread, id, outcome: 'accepted', comments: [suggestion] });
  const older: ClosedThread[] = [
    { ...thread, id: 'discussion' },
    { ...accepted('rejected'), outcome: 'rejected' },
    { ...accepted('answered'), comments: [suggestion, '{>>Why?<<}'] },
  ];
  const corrections = Array.from({ length: limits.closedThreads - (level === 9 ? 2 : 1) }, (_, i) =>
    accepted(String(i)),
  );
  const machine = machineWithNote('Plan', level);
  for (const [i, closed] of [older, corrections].entries())
    machine.run({ type: 'record-threads', note, sequence: i + 1, threads: { closed, retracted: [] } });
  const ids = machine.find(note)!.closedThreads.map(({ id }) => id);
  expect([ids.length, ids.slice(0, 4)]).toEqual([limits.closedThreads, expected]);
});
