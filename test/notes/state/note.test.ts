import { describe, expect, it } from 'vitest';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import { limits } from '../../../src/notes/types.ts';
import type { ChangeJson } from '../../../src/notes/types.ts';
import { machineWithNote, noEffect, note } from '../support/commands.ts';

describe('editing a note', () => {
  it('an edit increments the version and reports the change', () => {
    const machine = machineWithNote();
    const { outcome, events } = machine.edit('ann', 1, 0, [[0, 'a', 'b']]);
    expect(outcome).toEqual({ type: 'edited', version: 1 });
    expect(events).toEqual([
      {
        type: 'note-edited',
        note,
        version: 1,
        editor: 'ann',
        sequence: 1,
        changes: [[0, 'a', 'b']],
        continues: false,
      },
    ]);
    expect(machine.text).toBe('a\nb');
  });

  it('an edit based on an older version is rebased over the intervening edits', () => {
    const machine = machineWithNote();
    machine.edit('ann', 1, 0, [[0, 'one three']]);
    machine.edit('ben', 1, 1, [[0, 'zero '], 9]);
    const { events } = machine.edit('eve', 1, 1, [4, [0, 'two '], 5]);
    expect(machine.text).toBe('zero one two three');
    expect(events[0]).toMatchObject({ version: 3, changes: [9, [0, 'two '], 5] });
    expect(machine.find(note)?.history(2) ?? null).toEqual([
      { version: 3, editor: 'eve', sequence: 1, changes: [9, [0, 'two '], 5], continues: false },
    ]);
  });

  it('two insertions at the same place are ordered by the log', () => {
    const machine = machineWithNote();
    machine.edit('ann', 1, 0, [[0, 'A']]);
    machine.edit('ben', 1, 0, [[0, 'B']]);
    expect(machine.text).toBe('AB');
  });

  it('a duplicate edit is ignored, even if the original is no longer in the history', () => {
    const machine = machineWithNote();
    machine.edit('ann', 1, 0, [[0, 'x']]);
    expect(machine.edit('ann', 1, 0, [[0, 'x']])).toEqual(noEffect('duplicate-edit'));
    for (let n = 1; n <= limits.historyLength; n += 1) machine.edit('ben', n, n, [n, [0, 'y']]);
    expect(machine.find(note)?.history(0) ?? null).toBeNull();
    expect(machine.find(note)?.history(1) ?? null).toHaveLength(limits.historyLength);
    expect(machine.edit('ann', 1, 0, [[0, 'x']])).toEqual(noEffect('duplicate-edit'));
    expect(machine.edit('eve', 1, 0, [[0, 'z']])).toEqual(noEffect('base-too-old'));
    expect(machine.edit('fay', 1, 1, [1, [0, 'z']]).outcome).toEqual({
      type: 'edited',
      version: limits.historyLength + 2,
    });
  });

  it('an edit that is too costly to rebase is rejected as too old, but accepted with a newer base', () => {
    const machine = machineWithNote();
    const parts = (length: number): ChangeJson => [...Array.from({ length: 99 }, () => [1, 'y'] as const), length - 99];
    machine.edit('ann', 1, 0, [[0, 'x'.repeat(100)]]);
    for (let n = 1; n <= limits.rebaseWork / 100 + 1; n += 1) machine.edit('ann', n + 1, n, [99 + n, [0, 'z']]);
    expect(machine.edit('ben', 1, 1, parts(100))).toEqual(noEffect('base-too-old'));
    expect(machine.edit('eve', 1, 2, parts(101)).outcome.type).toBe('edited');
  });

  it('an edit that grows while it is rebased is rejected as too old when the work exceeds the limit', () => {
    const machine = machineWithNote();
    const length = 10_000;
    const others = 3_000;
    machine.edit('ann', 1, 0, [[0, 'x'.repeat(length)]]);
    // Each insertion splits the deletion at one more place.
    for (let n = 0; n < others; n += 1)
      machine.edit('ann', n + 2, n + 1, [2 * n + 1, [0, 'z'], length + n - (2 * n + 1)]);
    expect(machine.edit('ben', 1, 1, [[length]])).toEqual(noEffect('base-too-old'));
    expect(machine.edit('ben', 2, others + 1, [[length + others]]).outcome.type).toBe('edited');
  });

  it('after a rejected edit, the next one needs a newer base, because rebasing costs every member time', () => {
    const machine = machineWithNote();
    machine.edit('ann', 1, 0, [[0, 'x']]);
    machine.edit('ann', 2, 1, [1, [0, 'y']]);
    expect(machine.edit('ben', 1, 1, [1, [0, '\ud83d']])).toEqual(noEffect('bad-change'));
    expect(machine.edit('ben', 2, 1, [1, [0, 'z']])).toEqual(noEffect('bad-base'));
    expect(restoreState(machine.capture().chunks()).digest()).toBe(machine.digest());
    expect(machine.edit('ben', 3, 2, [2, [0, 'z']]).outcome.type).toBe('edited');
  });

  it('an edit uses the sequence number of its proposer, whatever the command says', () => {
    const machine = machineWithNote();
    const edit = { type: 'edit-note', note, base: 0, sequence: 1, changes: [[0, 'a']], editor: 'ann' } as const;
    machine.run(edit, 'mallory');
    expect([machine.lastSequence(note, 'ann'), machine.lastSequence(note, 'mallory')]).toEqual([0, 1]);
    expect(machine.edit('ann', 1, 0, [[0, 'b']]).outcome.type).toBe('edited');
  });

  it('the total size of the recent edits kept for rebasing is limited', () => {
    const machine = machineWithNote();
    const large = 'x'.repeat(limits.editLength);
    const edits = Math.ceil(limits.historyWeight / limits.editLength) + 1;
    for (let n = 0; n < edits; n += 1)
      machine.edit('ann', n + 1, n, n === 0 ? [[0, large]] : [[limits.editLength, large]]);
    expect(machine.find(note)?.history(0) ?? null).toBeNull();
    expect(machine.find(note)?.history(edits - 1) ?? null).toHaveLength(1);
  });

  it('an edit that skips a sequence number is rejected, and can be retried later', () => {
    const machine = machineWithNote();
    expect(machine.edit('ann', 2, 0, [[0, 'x']])).toEqual(noEffect('edit-out-of-order'));
    expect(machine.edit('ann', 1, 0, [[0, 'x']]).outcome.type).toBe('edited');
    expect(machine.edit('ann', 2, 1, [[0, 'y'], 1]).outcome.type).toBe('edited');
  });

  it('a rejected edit consumes its sequence number, so a late duplicate cannot succeed', () => {
    const machine = machineWithNote();
    expect(machine.edit('ann', 1, 0, [3])).toEqual(noEffect('bad-change'));
    expect(machine.lastSequence(note, 'ann')).toBe(1);
    machine.edit('ben', 1, 0, [[0, 'abc']]);
    expect(machine.edit('ann', 1, 1, [3])).toEqual(noEffect('duplicate-edit'));
  });

  it.each([-1, 3, 0.5, Number.NaN])('an unknown base version is rejected (%s)', (base) => {
    const machine = machineWithNote();
    machine.edit('ann', 1, 0, [[0, 'x']]);
    machine.edit('ben', 1, 1, [[0, 'x'], 1]);
    expect(machine.edit('eve', 1, base, [2])).toEqual(noEffect('bad-base'));
  });

  it("a base older than the same editor's last edit is rejected", () => {
    const machine = machineWithNote();
    machine.edit('ben', 1, 0, [[0, 'b']]);
    machine.edit('ann', 1, 1, [[0, 'a'], 1]);
    expect(machine.edit('ann', 2, 1, [[0, 'x'], 1])).toEqual(noEffect('bad-base'));
  });

  it.each<[string, unknown]>([
    ['not a list', 'abc'],
    ['too short', [2]],
    ['too long', [4]],
    ['an empty section', [3, [0]]],
    ['an empty insertion', [3, [0, '']]],
    ['a zero', [0, 3]],
    ['a fraction', [1.5, 1.5]],
    ['a negative length', [4, -1]],
    ['a carriage return', [3, [0, 'a\r']]],
    ['a line break inside a line', [3, [0, 'a\nb']]],
    ['a number instead of a line', [3, [0, 7]]],
    ['half a surrogate pair', [3, [0, '\ude00']]],
    ['an insertion into a surrogate pair', [2, [0, 'x'], 1]],
    ['a deletion of half a pair', [2, [1]]],
  ])('an invalid change is rejected: %s', (_name, changes) => {
    const machine = machineWithNote();
    machine.edit('ben', 1, 0, [[0, 'a😀']]);
    expect(machine.edit('ann', 1, 1, changes as ChangeJson)).toEqual(noEffect('bad-change'));
    expect(machine.text).toBe('a😀');
  });

  it('the lengths of notes and edits are limited', () => {
    const machine = machineWithNote();
    expect(machine.edit('ann', 1, 0, [[0, 'x'.repeat(limits.editLength + 1)]])).toEqual(noEffect('too-large'));
    expect(
      machine.edit(
        'ann',
        2,
        0,
        Array.from({ length: limits.editParts + 1 }, () => 1),
      ),
    ).toEqual(noEffect('too-large'));
    const tenth = 'x'.repeat(limits.noteLength / 10);
    for (let n = 0; n < 10; n += 1)
      machine.edit('ann', n + 3, n, n === 0 ? [[0, tenth]] : [n * tenth.length, [0, tenth]]);
    expect(machine.text).toHaveLength(limits.noteLength);
    expect(machine.edit('ann', 13, 10, [limits.noteLength, [0, 'x']])).toEqual(noEffect('too-large'));
    expect(machine.edit('ann', 14, 10, [limits.noteLength - 1, [1, 'y']]).outcome.type).toBe('edited');
  });

  it('the number of editors of a note is limited', () => {
    const machine = machineWithNote();
    for (let n = 0; n < limits.editors; n += 1) machine.edit(`editor ${n}`, 1, n, n === 0 ? [[0, 'x']] : [n, [0, 'x']]);
    expect(machine.edit('one more', 1, 0, [[0, 'x']])).toEqual(noEffect('too-many'));
    expect(machine.edit('editor 0', 2, 1, [1, [0, 'y']]).outcome.type).toBe('edited');
  });
});
