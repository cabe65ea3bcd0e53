import { expect, it, onTestFinished } from 'vitest';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import { limits } from '../../../src/notes/types.ts';
import { machineWithNote, note as quiet, raiseLevel, type Machine } from '../support/commands.ts';

const busy = ['c', 'b'].map((digit) => digit.repeat(32));

it('a quiet note keeps its history while busy ones fill the budget', () => {
  const machine = busyMachine(9);
  expect(revisionsIn(machine, quiet)).toBe(2);
  expect([quiet, ...busy].map((id) => machine.find(id)!.past().revisions.isTruncated)).toEqual([false, true, true]);
});

it('level 8 evicts the oldest revision of any note, until the level is raised', () => {
  const machine = busyMachine(8);
  expect([revisionsIn(machine, quiet), machine.find(quiet)!.past().revisions.isTruncated]).toEqual([0, false]);
  raiseLevel(machine, 9);
  rewrite(machine, quiet, 'Next meeting in June.');
  fill(machine);
  expect(revisionsIn(machine, quiet)).toBe(1);
});

it('of two equally large histories, the note with the lower ID gives way', () => {
  const machine = machineWithNote();
  for (const id of busy) machine.run({ type: 'create-note', note: id, title: '' });
  for (const letter of 'wxyz') for (const id of busy) rewrite(machine, id, letter.repeat(1_000));
  const sizes = busy.map((id) => machine.find(id)!.past().revisions.bytes);
  expect(sizes[0]).toBe(sizes[1]);
  setBudget(2 * sizes[0]! - 1);
  machine.edit('ann', 1, 0, []);
  expect(busy.map((id) => revisionsIn(machine, id))).toEqual([4, 3]);
});

it('a member that starts from a snapshot evicts the same revisions', () => {
  const machine = busyMachine(9);
  const restored = restoreState(machine.capture().chunks());
  expect(restored.find(busy[0]!)!.past().revisions.isTruncated).toBe(true);
  let index = 1_000;
  machine.run = (command) => {
    index += 1;
    restored.apply(command, { index, member: 'ann' });
    return machine.apply(command, { index, member: 'ann' });
  };
  fill(machine);
  expect(restored.digest()).toBe(machine.digest());
});

function busyMachine(level: number): Machine {
  setBudget(20_000);
  const machine = machineWithNote('Minutes', level);
  rewrite(machine, quiet, 'We pay 4,200 euros.');
  rewrite(machine, quiet, 'Next meeting in May.');
  for (const id of busy) machine.run({ type: 'create-note', note: id, title: 'Status' });
  fill(machine);
  return machine;
}

function setBudget(revisionBytes: number): void {
  const usual = limits.revisionBytes;
  onTestFinished(() => void Object.assign(limits, { revisionBytes: usual }));
  Object.assign(limits, { revisionBytes });
}

function fill(machine: Machine): void {
  for (const letter of 'abcdefghijklmnopqrst') for (const id of busy) rewrite(machine, id, letter.repeat(1_000));
}

/** Replaces the whole text, in a revision of its own. */
function rewrite(machine: Machine, id: string, text: string): void {
  const { version, text: before } = machine.document(id)!;
  const edit = { note: id, base: version, sequence: machine.lastSequence(id, 'ann') + 1 };
  machine.run({
    type: 'edit-note',
    ...edit,
    changes: [[before.length, text]],
    atMs: (version + 1) * limits.revisionMs,
  });
}

function revisionsIn(machine: Machine, id: string): number {
  const { revisions, text } = machine.find(id)!.past();
  return revisions.newestFirst(text).length;
}
