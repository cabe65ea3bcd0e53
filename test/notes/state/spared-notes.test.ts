import { expect, it } from 'vitest';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import { machineWithNote, note } from '../support/commands.ts';

const spared = { note, epoch: 7, erasedBy: 'bo' };

it('a note records once per epoch that it was spared, in the snapshot and the digest, until it is erased', () => {
  const machine = machineWithNote();
  const before = machine.digest();
  machine.run({ type: 'spare-note', ...spared });
  machine.run({ type: 'spare-note', ...spared, erasedBy: 'chen' });
  expect(machine.digest()).not.toBe(before);
  machine.delete();
  const restored = restoreState(machine.capture().chunks());
  expect([restored.sparedNotes(), restored.digest()]).toEqual([[spared], machine.digest()]);
  machine.run({ type: 'erase-notes', notes: [note] });
  expect(machine.sparedNotes()).toEqual([]);
});

it.each([
  ['bad-command', 8, spared],
  ['bad-id', 9, { ...spared, erasedBy: 'x'.repeat(200) }],
  ['unknown-note', 9, { ...spared, note: 'f'.repeat(32) }],
])('sparing a note is rejected with %s', (reason, level, command) => {
  const machine = machineWithNote('Plan', level);
  expect(machine.run({ type: 'spare-note', ...command }).outcome).toEqual({ type: 'no-effect', reason });
});
