import { history, redo, undo } from '@codemirror/commands';
import { ChangeSet, EditorState, Text } from '@codemirror/state';
import type { StateCommand } from '@codemirror/state';
import { describe, expect, it } from 'vitest';
import {
  confirmLocalEdit,
  syncProgressOf,
  receive,
  synchronization,
} from '../../../renderer/editor/synchronization.ts';
import { LocalDocument } from '../../../src/sync/session/local-document.ts';
import type { LocalUpdate } from '../../../src/sync/session/local-document.ts';
import { Random, seeds } from '../../notes/support/random.ts';

function document(text = ''): LocalDocument {
  const made = new LocalDocument('e', Text.of(text.split('\n')));
  made.keepUpdates();
  return made;
}

describe('the local text', () => {
  it('a push based on an older version is rebased over the intervening updates', () => {
    const local = document('ac');
    local.push(0, [{ clientId: 'w1', changes: [1, [0, 'b'], 1], continues: false }]);
    expect(local.push(0, [{ clientId: 'w2', changes: [2, [0, 'd']], continues: false }])).toMatchObject({
      type: 'accepted',
    });
    expect(local.text().toString()).toBe('abcd');
    expect(local.version).toBe(2);
  });

  it('a push that is retried after a lost response is applied once', () => {
    const local = document();
    const updates = [
      { clientId: 'w', changes: [[0, 'a']], continues: false },
      { clientId: 'w', changes: [1, [0, 'b']], continues: false },
    ];
    local.push(0, updates.slice(0, 1));
    local.applyRemote({ changes: ChangeSet.of({ from: 0, insert: 'x' }, 1), continues: false });
    expect(local.push(0, updates)).toMatchObject({ type: 'accepted', updates: [{ clientId: 'w' }] });
    expect(local.text().toString()).toBe('xab');
    expect(local.push(0, updates)).toMatchObject({ type: 'accepted', updates: [] });
  });

  it('a push with one invalid update is rejected completely', () => {
    const local = document('ab');
    const good = { clientId: 'w', changes: [2, [0, 'c']], continues: false };
    for (const changes of [null, [2], [3, [0, 'x\r']], [3, 'x']]) {
      expect(local.push(0, [good, { ...good, changes }])).toEqual({ type: 'refused', reason: 'bad-change' });
    }
    expect(local.push(0, [{ ...good, clientId: 'cluster' }])).toMatchObject({ reason: 'bad-change' });
    expect(local.text().toString()).toBe('ab');
    expect(local.version).toBe(0);
  });

  it('a script may push updates with the client ID "script"', () => {
    const local = document('ab');
    local.push(0, [{ clientId: 'script', changes: [2, [0, 'c']], continues: false }]);
    expect(local.text().toString()).toBe('abc');
  });

  it('updates that would each split a surrogate pair are combined into one edit', () => {
    const result = document('a😀').push(0, [
      { clientId: 'w', changes: [2, [1, '\ude01']], continues: false },
      { clientId: 'w', changes: [1, [2]], continues: false },
    ]);
    if (result.type !== 'accepted') throw new Error(result.reason);
    expect(result.edits.map(({ changes }) => changes.toJSON())).toEqual([[1, [2]]]);
  });

  it('a paste that makes the note too long is undone, and other updates remain', () => {
    const local = document('ab');
    let editor = EditorState.create({ doc: 'ab', extensions: [history(), synchronization(0)] });
    for (const insert of ['c', 'x'.repeat(1_000_000), 'd'])
      editor = editor.update({ changes: { from: editor.doc.length, insert } }).state;
    const pushed = syncProgressOf(editor).unconfirmed.map((edit) => ({
      ...edit,
      clientId: 'w',
      changes: edit.changes.toJSON(),
    }));
    const result = local.push(0, pushed);
    if (result.type !== 'accepted') throw new Error(result.reason);
    expect(result.isTooLong).toBe(true);
    expect(result.edits.map(({ changes }) => changes.toJSON())).toEqual([
      [2, [0, 'c']],
      [3, [0, 'd']],
    ]);
    for (const update of result.updates)
      editor = (update.clientId === 'w' ? confirmLocalEdit(editor) : receive(editor, update)).state;
    expect([local.text().toString(), editor.doc.toString()]).toEqual(['abcd', 'abcd']);
    expect(syncProgressOf(editor).unconfirmed).toEqual([]);
  });

  it('a lone surrogate before an oversized paste does not shift later updates', () => {
    const local = document();
    const made = ['\ud83d', 'a', 'x'.repeat(1_000_000), 'b'];
    const pushed = made.map((insert, at) => {
      const before = made.slice(0, at).join('').length;
      const changes = ChangeSet.of({ from: before, insert }, before).toJSON() as unknown;
      return { clientId: 'w', changes, continues: true };
    });
    expect(local.push(0, pushed)).toMatchObject({ type: 'accepted', isTooLong: true });
    expect(local.text().toString()).toBe('ab');
  });

  it('a push based on an unknown or expired version is rejected', () => {
    const local = document();
    for (let n = 0; n < 2_001; n += 1)
      local.push(n, [{ clientId: 'w', changes: n === 0 ? [[0, 'x']] : [n, [0, 'x']], continues: false }]);
    expect(local.updatesSince(0)).toBeNull();
    expect(local.updatesSince(1)).toHaveLength(2_000);
    for (const version of [0, 2_002, -1, 0.5]) {
      expect(local.push(version, [{ clientId: 'late', changes: [], continues: false }])).toEqual({
        type: 'refused',
        reason: 'stale-document',
      });
    }
  });

  it('an update that replaces half an emoji becomes an edit that replaces all of it', () => {
    const local = document('a😀b');
    const result = local.push(0, [{ clientId: 'w', changes: [2, [1, '\ude01'], 1], continues: false }]);
    expect(local.text().toString()).toBe('a😁b');
    expect(result.type === 'accepted' && result.edits[0]?.changes.toJSON()).toEqual([1, [2, '😁'], 1]);
  });

  it('two windows that replace the same half of a surrogate pair leave no lone surrogate', () => {
    const local = document('a😀b');
    local.push(0, [{ clientId: 'w1', changes: [2, [1, '\ude01'], 1], continues: false }]);
    const result = local.push(0, [{ clientId: 'w2', changes: [2, [1, '\ude02'], 1], continues: false }]);
    expect(/\p{Surrogate}/u.test(local.text().toString())).toBe(false);
    expect(result).toMatchObject({ type: 'accepted', updates: [{ clientId: 'w2' }, { clientId: 'cluster' }] });
    expect(local.text()).toHaveLength(4);
  });

  it('undo reverts only local edits, even after remote edits around and inside them', () => {
    const local = document('base');
    let window = EditorState.create({ doc: 'base', extensions: [synchronization(0), history()] });
    const run = (command: StateCommand): void => void command({ state: window, dispatch: (tr) => (window = tr.state) });
    const take = (update: LocalUpdate): void => {
      window = (update.clientId === 'w' ? confirmLocalEdit(window) : receive(window, update)).state;
    };
    const sync = (): void => {
      const pushed = syncProgressOf(window).unconfirmed.map(({ changes, continues }) => ({
        clientId: 'w',
        changes: changes.toJSON() as unknown,
        continues,
      }));
      const result = local.push(local.version, pushed);
      if (result.type === 'accepted') result.updates.forEach(take);
    };
    const others = (from: number, insert: string): void => {
      take(local.applyRemote({ changes: ChangeSet.of({ from, insert }, local.text().length), continues: false }));
    };
    window = window.update({ changes: { from: 4, insert: ' mine' }, userEvent: 'input' }).state;
    sync();
    others(0, 'their ');
    others(13, '(inside)');
    run(undo);
    sync();
    expect(local.text().toString()).toBe('their base(inside)');
    run(undo);
    sync();
    expect(local.text().toString()).toBe('their base(inside)');
    run(redo);
    sync();
    expect(local.text().toString()).toContain('mi');
    expect(window.doc.eq(local.text())).toBe(true);
  });

  it('rebasing over several updates at once can give a different result, so they must be applied one by one', () => {
    const random = new Random(seeds(1)[0]!);
    let parted = 0;
    for (let round = 0; round < 2_000; round += 1) {
      const one = randomChange(random, 6);
      const two = randomChange(random, one.newLength);
      const mine = randomChange(random, 6);
      const stepwise = mine.map(one).map(two);
      if (JSON.stringify(mine.map(one.compose(two))) !== JSON.stringify(stepwise)) parted += 1;
    }
    expect(parted).toBeGreaterThan(0);
  });
});

function randomChange(random: Random, length: number): ChangeSet {
  const from = random.below(length + 1);
  const to = Math.min(length, from + random.below(4));
  return ChangeSet.of({ from, to, insert: random.chance(0.7) ? 'abc'.slice(random.below(3)) : '' }, length);
}
