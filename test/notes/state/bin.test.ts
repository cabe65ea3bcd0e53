import { afterEach, expect, it } from 'vitest';
import { restoreState, StateRestorer } from '../../../src/notes/state/state-restorer.ts';
import { encodeTombstone } from '../../../src/notes/state/tombstone.ts';
import { limits } from '../../../src/notes/types.ts';
import { Machine, machineWithNote, note, noEffect, otherNote } from '../support/commands.ts';
import { snapshotOf } from '../support/snapshots.ts';

const usualLimits = { ...limits };
afterEach(() => void Object.assign(limits, usualLimits));

it('a deleted note keeps its text in the bin, and late edits still merge after it is restored', () => {
  const machine = machineWithNote();
  machine.edit('ben', 1, 0, [[0, 'tent']]);
  machine.run({ type: 'delete-note', note, base: 1, sequence: 1, atMs: 5 }, 'ann');
  expect(machine.notes()).toEqual([]);
  expect(machine.deletedNotes()).toMatchObject([
    { note, title: 'Plan', preview: 'tent', deletedBy: 'ann', deletedAtMs: 5 },
  ]);
  const { events } = machine.run({ type: 'restore-note', note, sequence: 1 }, 'eve');
  expect(events).toEqual([{ type: 'note-restored', note }]);
  expect(machine.deletedNotes()).toEqual([]);
  machine.edit('ben', 2, 1, [4, [0, 's']]);
  expect(machine.text).toBe('tents');
});

it('an edit by someone unaware of the deletion restores the note, but a duplicate edit does not', () => {
  const machine = machineWithNote();
  machine.edit('ben', 1, 0, [[0, 'tent']]);
  machine.delete(note, 'ann');
  expect(machine.edit('ben', 1, 0, [[0, 'tent']])).toEqual(noEffect('duplicate-edit'));
  expect(machine.note(note)).toBeNull();
  expect(machine.edit('ben', 2, 1, [4, [0, 's']]).events[0]).toEqual({
    type: 'note-returned',
    note,
    changedBy: 'ben',
    deletedBy: 'ann',
  });
  expect(machine.text).toBe('tents');
});

it('nobody can delete text that they have not seen', () => {
  const machine = machineWithNote();
  machine.edit('ann', 1, 0, [[0, 'tent']]);
  machine.edit('ben', 1, 1, [4, [0, 's']]);
  const returned = { type: 'note-returned', note, changedBy: 'ben', deletedBy: 'ann' } as const;
  const late = { type: 'delete-note', note, base: 1, sequence: 2 } as const;
  expect(machine.run(late, 'ann')).toEqual({ ...noEffect('note-changed'), events: [returned] });
  expect(machine.text).toBe('tents');
  expect(machine.run(late, 'ann')).toEqual(noEffect('duplicate-edit'));
  machine.delete(note, 'ann');
  expect(machine.note(note)).toBeNull();
});

it('a repeated deletion does not delete a restored note', () => {
  const machine = machineWithNote();
  const deletion = { type: 'delete-note', note, base: 0, sequence: 1 } as const;
  machine.run(deletion, 'ann');
  machine.run({ type: 'restore-note', note, sequence: 1 }, 'ben');
  expect(machine.run(deletion, 'ann')).toEqual(noEffect('duplicate-edit'));
  expect(machine.note(note)).not.toBeNull();
});

it('a full bin refuses a deletion, and keeps its notes', () => {
  const machine = machineWithNote();
  machine.run({ type: 'create-note', note: otherNote, title: 'Late' });
  machine.delete(note);
  Object.assign(limits, { binBytes: machine.deletedNotes()[0]!.bytes + 1 });
  expect(machine.delete(otherNote)).toEqual(noEffect('bin-full'));
  expect([machine.notes(), machine.deletedNotes()]).toMatchObject([[{ note: otherNote }], [{ note }]]);
});

it('an erasure takes a note outside the bin, and a snapshot keeps who erased whose note', () => {
  const machine = machineWithNote();
  machine.edit('ben', 1, 0, [[0, 'tent']]);
  machine.run({ type: 'pin-note', note, pinned: true, sequence: 1 }, 'gus');
  const { events } = machine.run({ type: 'erase-notes', notes: [note], atMs: 5 }, 'eve');
  expect([events, machine.notes()]).toEqual([[{ type: 'note-purged', note }], []]);
  const restored = restoreState([snapshotOf(machine)]);
  expect(restored.tombstone(note).erasure).toEqual({ by: 'eve', atMs: 5, authors: ['ben'] });
  expect(restored.digest()).toBe(machine.digest());
});

it.each<[string, (machine: Machine) => unknown]>([
  ['edited', (machine) => machine.edit('ben', 1, 0, [[0, 'tent']])],
  ['restored', (machine) => machine.run({ type: 'restore-note', note, sequence: 1 }, 'ben')],
  ['edited and deleted again', (machine) => [machine.edit('ben', 1, 0, [[0, 'tent']]), machine.delete(note)]],
])('an erasure up to a log index spares a note that was %s since', (_what, change) => {
  const machine = machineWithNote();
  machine.delete(note); // log index 2
  change(machine);
  expect(machine.run({ type: 'erase-notes', notes: [note], upTo: 2 }).events).toEqual([]);
});

it('in the log of an earlier release, a full bin evicts the earliest deletions first, but never the latest', () => {
  const machine = new Machine();
  const first = note;
  const second = otherNote;
  const third = 'c'.repeat(32);
  const inBin = () => machine.deletedNotes().map(({ note: id }) => id);
  for (const id of [first, second, third]) {
    machine.run({ type: 'create-note', note: id, title: '' });
    machine.edit('ann', 1, 0, [[0, 'x'.repeat(1_000)]], id);
  }
  Object.assign(limits, { binBytes: 5_000 });
  machine.delete(second);
  machine.delete(first);
  expect(machine.delete(third).events).toEqual([
    { type: 'note-deleted', note: third },
    { type: 'note-purged', note: second },
  ]);
  expect(inBin()).toEqual([third, first]);
  Object.assign(limits, { binBytes: 10 });
  machine.run({ type: 'restore-note', note: third, sequence: 3 });
  machine.delete(third);
  expect(inBin()).toEqual([third]);
  expect(restoreState(machine.capture().chunks()).digest()).toBe(machine.digest());
});

it('emptying the bin keeps notes that were deleted later', () => {
  const machine = machineWithNote();
  machine.run({ type: 'create-note', note: otherNote, title: 'Late' });
  machine.delete(note); // log index 3
  machine.delete(otherNote);
  expect(machine.run({ type: 'empty-bin', upTo: 3 }).events).toEqual([{ type: 'note-purged', note }]);
  expect(machine.deletedNotes()).toMatchObject([{ title: 'Late' }]);
  expect(machine.edit('ben', 1, 0, [[0, 'x']])).toEqual(noEffect('note-deleted'));
});

it.each([
  [5, []],
  [6, [note]],
])('at feature level %i, purging one note by its ID leaves %j in the bin', (level, left) => {
  const machine = machineWithNote('Plan', level);
  machine.run({ type: 'create-note', note: otherNote, title: 'Late' });
  machine.delete(note);
  machine.delete(otherNote);
  machine.run({ type: 'empty-bin', upTo: 100, only: otherNote });
  expect(machine.deletedNotes().map((each) => each.note)).toEqual(left);
});

const carried = { vector: new Map([['k3', 4]]), lastEdits: [{ editor: 'eve', sequence: 7, atMs: 9 }] };

it("a tombstone's record of a rename survives a snapshot, and merges with a tombstone from another epoch", () => {
  const machine = machineWithNote('Plan', 6);
  machine.run({ type: 'rename-note', note, title: 'Exam', sequence: 1, atMs: 5 }, 'ben');
  machine.delete(note);
  const restored = restoreState([snapshotOf(machine)]);
  expect(restored.digest()).toBe(machine.digest());
  restored.apply(
    { type: 'empty-bin', upTo: 100, only: note, tombstone: encodeTombstone(carried) },
    { index: 101, member: 'ben' },
  );
  const { vector, lastEdits } = restored.tombstone(note);
  expect([vector.get('k3'), lastEdits]).toEqual([4, [{ editor: 'ben', sequence: 1, atMs: 5 }, ...carried.lastEdits]]);
});

it.each([
  ['an existing note', 6, note, encodeTombstone(carried)],
  ['an invalid ID', 6, 'nonsense', encodeTombstone(carried)],
  ['truncated bytes', 6, otherNote, encodeTombstone(carried).slice(0, -1)],
  ['feature level 5', 5, otherNote, encodeTombstone(carried)],
])('a tombstone carried over from another epoch has no effect with %s', (_what, level, only, tombstone) => {
  const machine = machineWithNote('Plan', level);
  const before = machine.digest();
  machine.run({ type: 'empty-bin', upTo: 100, only, tombstone });
  expect(machine.digest()).toBe(before);
});

function afterDeletion(level: number, mark: { readonly moved?: true }): Machine {
  const machine = machineWithNote('Plan', level);
  machine.run({ type: 'delete-note', note, base: 0, sequence: 1, ...mark });
  return machine;
}

it('the bin distinguishes a moved note from a deleted one, even after a snapshot', () => {
  const moved = afterDeletion(4, { moved: true });
  const deleted = afterDeletion(4, {});
  expect(moved.digest()).not.toBe(deleted.digest());
  const restorer = new StateRestorer();
  restorer.push(snapshotOf(moved));
  expect(restorer.finish().deletedNotes()).toMatchObject([{ note, moved: true }]);
  expect(deleted.deletedNotes()[0]).not.toHaveProperty('moved');
});

it('a move is an ordinary deletion at feature level 3, matching members that predate the flag', () => {
  const moved = afterDeletion(3, { moved: true });
  const deleted = afterDeletion(3, {});
  expect([moved.digest(), snapshotOf(moved)]).toEqual([deleted.digest(), snapshotOf(deleted)]);
});
