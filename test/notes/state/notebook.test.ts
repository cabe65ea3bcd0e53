import { describe, expect, it } from 'vitest';
import { limits } from '../../../src/notes/types.ts';
import { Machine, machineWithNote, noEffect, note, otherNote } from '../support/commands.ts';

describe('notes', () => {
  it('a new note is empty, and listed with the author of the last change', () => {
    const machine = new Machine();
    const { outcome, events } = machine.run({ type: 'create-note', note, title: 'Plan' });
    expect(outcome).toEqual({ type: 'applied' });
    expect(events).toEqual([{ type: 'note-created', note }]);
    expect(machine.note(note)).toEqual({ note, title: 'Plan', version: 0, text: '' });
    expect(machine.notes()).toEqual([
      {
        note,
        title: 'Plan',
        pinned: false,
        version: 0,
        changedIndex: 1,
        changedBy: 'ann',
        changedAtMs: 0,
        preview: '',
      },
    ]);
  });

  it('a note takes its modification time from the last change, even if that clock is behind', () => {
    const machine = new Machine();
    const changedAtMs = () => machine.notes()[0]?.changedAtMs;
    machine.run({ type: 'create-note', note, title: 'Plan', atMs: 5_000 });
    machine.run({ type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, 'x']], atMs: 3_000 });
    expect(changedAtMs()).toBe(3_000);
    machine.run({ type: 'rename-note', note, title: 'Trip', sequence: 2, atMs: Number.NaN });
    expect(changedAtMs()).toBe(0);
  });

  it('the list starts with the most recently changed note', () => {
    const machine = machineWithNote();
    machine.run({ type: 'create-note', note: otherNote, title: 'Other' });
    expect(machine.notes().map(({ note: id }) => id)).toEqual([otherNote, note]);
    machine.edit('e', 1, 0, [[0, 'x']]);
    expect(machine.notes().map(({ note: id }) => id)).toEqual([note, otherNote]);
  });

  it('the preview collapses whitespace, and trims it around line breaks', () => {
    const machine = machineWithNote();
    machine.edit('e', 1, 0, [[0, 'a b  c\td\u00a0e \t', ' \t', '\t f']]);
    expect(machine.notes()[0]!.preview).toBe('a b c d e\nf');
  });

  it('the preview omits empty lines, and is never truncated in the middle of an emoji', () => {
    const machine = machineWithNote();
    machine.edit('e', 1, 0, [[0, '  one', '', 'two']]);
    expect(machine.notes()[0]!.preview).toBe('one\ntwo');
    machine.edit('e', 2, 1, [[10, `${'x'.repeat(119)}😀`]]);
    expect(machine.notes()[0]!.preview).toBe('x'.repeat(119));
  });

  it('the ID of an existing or deleted note cannot be used again', () => {
    const machine = machineWithNote();
    expect(machine.run({ type: 'create-note', note, title: 'Again' })).toEqual(noEffect('note-exists'));
    machine.delete();
    expect(machine.run({ type: 'create-note', note, title: 'Again' })).toEqual(noEffect('note-deleted'));
    expect(machine.note(note)).toBeNull();
  });

  it('a late command for a permanently deleted note is rejected with that reason', () => {
    const machine = machineWithNote();
    machine.delete();
    machine.run({ type: 'empty-bin', upTo: 2 });
    expect(machine.edit('e', 1, 0, [[0, 'x']])).toEqual(noEffect('note-deleted'));
    expect(machine.run({ type: 'rename-note', note, title: 'x', sequence: 1 })).toEqual(noEffect('note-deleted'));
    expect(machine.delete()).toEqual(noEffect('note-deleted'));
    expect(machine.edit('e', 1, 0, [[0, 'x']], otherNote)).toEqual(noEffect('unknown-note'));
  });

  it.each(['x'.repeat(limits.titleLength + 1), 'two\nlines', 'half \ud83d'])(
    'an invalid title is rejected (%#)',
    (title) => {
      const machine = machineWithNote();
      expect(machine.run({ type: 'create-note', note: otherNote, title })).toEqual(noEffect('bad-title'));
      expect(machine.run({ type: 'rename-note', note, title, sequence: 1 })).toEqual(noEffect('bad-title'));
      expect(machine.note(note)!.title).toBe('Plan');
    },
  );

  it('a repeated rename does not replace a later title', () => {
    const machine = machineWithNote();
    const rename = { type: 'rename-note', note, title: 'Mine', sequence: 1 } as const;
    machine.run(rename, 'ann');
    machine.run({ ...rename, title: 'Theirs' }, 'bo');
    expect(machine.run(rename, 'ann')).toEqual(noEffect('duplicate-edit'));
    expect(machine.note(note)!.title).toBe('Theirs');
    expect(machine.edit('ann', 2, 0, [[0, 'x']]).outcome.type).toBe('edited');
  });

  it.each(['', 'A'.repeat(32), 'a'.repeat(33), '__proto__'])('an invalid note ID is rejected (%s)', (id) => {
    expect(new Machine().run({ type: 'create-note', note: id, title: '' })).toEqual(noEffect('bad-id'));
  });

  it('the number of notes is limited, and the oldest deleted ones are forgotten', () => {
    const machine = new Machine();
    const id = (n: number): string => n.toString(16).padStart(32, '0');
    for (let n = 0; n < limits.notes; n += 1) machine.run({ type: 'create-note', note: id(n), title: '' });
    expect(machine.run({ type: 'create-note', note: id(limits.notes), title: '' })).toEqual(noEffect('too-many'));
    for (let n = 0; n < limits.notes; n += 1) machine.delete(id(n));
    machine.run({ type: 'empty-bin', upTo: Infinity });
    machine.run({ type: 'create-note', note: id(limits.notes), title: '' });
    machine.delete(id(limits.notes));
    machine.run({ type: 'empty-bin', upTo: Infinity });
    expect(machine.delete(id(0))).toEqual(noEffect('unknown-note'));
    expect(machine.delete(id(1))).toEqual(noEffect('note-deleted'));
  });
});
