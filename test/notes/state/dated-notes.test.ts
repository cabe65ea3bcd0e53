import { describe, expect, it } from 'vitest';
import { StateRestorer } from '../../../src/notes/state/state-restorer.ts';
import { machineWithNote, otherNote as note } from '../support/commands.ts';
import { snapshotOf } from '../support/snapshots.ts';

function machineAfter(level: number, mark: { readonly dated?: true }) {
  const machine = machineWithNote('Plan', level);
  machine.run({ type: 'create-note', note, title: 'Old', atMs: 5, ...mark });
  machine.run({ type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, 'a']], atMs: 5 });
  return machine;
}

describe('A dated note', () => {
  it('stays dated across a snapshot, until it gets a change with a different time', () => {
    const machine = machineAfter(2, { dated: true });
    expect(machine.digest()).not.toBe(machineAfter(2, {}).digest());
    const restorer = new StateRestorer();
    restorer.push(snapshotOf(machine));
    expect(restorer.finish().summary(note)).toMatchObject({ dated: true, pinned: false, changedAtMs: 5 });
    machine.run({ type: 'rename-note', note, title: 'New', sequence: 2, atMs: 9 });
    expect(machine.summary(note)).not.toHaveProperty('dated');
  });

  it('is an ordinary note at feature level 1, matching members that predate the flag', () => {
    const marked = machineAfter(1, { dated: true });
    const plain = machineAfter(1, {});
    expect([marked.digest(), snapshotOf(marked)]).toEqual([plain.digest(), snapshotOf(plain)]);
  });
});
