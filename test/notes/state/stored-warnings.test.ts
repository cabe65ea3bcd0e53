import { expect, it } from 'vitest';
import type { StampedNote } from '../../../src/notes/stamps/stamped-note.ts';
import { mergeCommands } from '../../../src/notes/state/merge-commands.ts';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import type { Outcome } from '../../../src/notes/types.ts';
import { edited, merge } from '../../merge/apart.ts';
import { machineWithNote, note, type Machine } from '../support/commands.ts';

/** Proposes a merge of two drafts that has one merge warning. `alter` simulates a modified app. */
function bringGuess(machine: Machine, alter = (draft: StampedNote) => draft): Outcome | undefined {
  const committed = machine.find(note)!.stamped()!;
  const start = edited(committed, 'Ana', ['{>Trip\nThe hut costs 80.}']);
  const draft = alter(merge(edited(start, 'Ana', ['{hut>inn}']), edited(start, 'Bo', ['{80>95}'])).note);
  const commands = mergeCommands(note, draft, committed, { onlyIfCovers: true, atMs: 0 });
  return commands.map((command) => machine.run(command).outcome).at(-1);
}

it('a merge warning is part of the snapshot and the digest until it is resolved', () => {
  const machine = machineWithNote();
  const without = machineWithNote();
  let brought: StampedNote;
  bringGuess(machine, (draft) => (brought = draft));
  bringGuess(without, () => ({ ...brought, warnings: [] }));
  expect(machine.find(note)?.warnings ?? []).toMatchObject([{ from: 5, text: 'The inn costs 95.' }]);
  expect(machine.digest()).not.toBe(without.digest());
  const restored = restoreState(machine.capture().chunks());
  expect(restored.find(note)?.warnings ?? []).toEqual(machine.find(note)?.warnings ?? []);
  expect(restored.digest()).toBe(machine.digest());

  const warning = (machine.find(note)?.warnings ?? [])[0]!.id;
  for (const each of [machine, without]) each.run({ type: 'settle-doubt', note, doubt: warning, sequence: 1 });
  expect(machine.digest()).toBe(without.digest());
});

it.each([
  ['a wrong position is corrected', { from: 1e9 }, [{ from: 5 }]],
  ['text that is not in the note is dropped', { text: 'Never written' }, []],
])("in a delta's merge warning, %s", (_name, fault, expected) => {
  const machine = machineWithNote();
  bringGuess(machine, (draft) => ({ ...draft, warnings: draft.warnings.map((warning) => ({ ...warning, ...fault })) }));
  expect(machine.find(note)?.warnings ?? []).toMatchObject(expected);
});

it('level 3 rejects a delta with a merge warning, and the command that resolves one, as release 0.4 does', () => {
  const machine = machineWithNote('Plan', 3);
  expect(bringGuess(machine)).toEqual({ type: 'no-effect', reason: 'bad-change' });
  const { outcome } = machine.run({ type: 'settle-doubt', note, doubt: 1, sequence: 1 });
  expect(outcome).toEqual({ type: 'no-effect', reason: 'bad-command' });
});
