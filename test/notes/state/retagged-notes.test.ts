import { expect, it } from 'vitest';
import { nextStamp } from '../../../src/notes/stamps/version-vector.ts';
import { mechanicalSequence } from '../../../src/notes/stamps/lines.ts';
import { applyStep } from '../../../src/notes/stamps/steps.ts';
import { mergeCommands } from '../../../src/notes/state/merge-commands.ts';
import { restoreState } from '../../../src/notes/state/state-restorer.ts';
import { changesOf, editBy, type Change } from '../../merge/apart.ts';
import { machineWithNote, note, type Machine } from '../support/commands.ts';

function bring(machine: Machine, change: Change, kind: 'writing' | 'retag'): void {
  const committed = machine.find(note)!.stamped()!;
  const edit = { ...editBy('Ana'), ...(kind === 'retag' && { sequence: mechanicalSequence }) };
  const draft = applyStep(committed, changesOf(committed, change), nextStamp(committed.vector, 'Ana'), edit);
  for (const command of mergeCommands(note, draft, committed, { onlyIfCovers: true, atMs: 0 })) machine.run(command);
}

it("retagging does not count as a note's last change, even after a snapshot", () => {
  const machine = machineWithNote();
  bring(machine, '{>Seats #trip}', 'writing');
  const { changedIndex, changedBy, changedAtMs } = machine.summary(note)!;
  bring(machine, '#{trip>travel}', 'retag');
  bring(machine, '#{travel>train}', 'retag');

  const restored = restoreState(machine.capture().chunks());
  expect(restored.summary(note)?.beforeRetag).toEqual({ changedIndex, changedBy, changedAtMs });
  expect(restored.summary(note)?.changedIndex).toBeGreaterThan(changedIndex);
  expect(restored.digest()).toBe(machine.digest());

  bring(machine, '{Seats>Beds}', 'writing');
  expect(machine.summary(note)).not.toHaveProperty('beforeRetag');
});
