import { ChangeSet } from '@codemirror/state';
import { expect, it } from 'vitest';
import { referencesInVersionHistories } from '../../../src/notebook/attachments/references.ts';
import { changesToJson } from '../../../src/notes/text/change-json.ts';
import { type Machine, machineWithNote, note } from '../../notes/support/commands.ts';

/** Makes a new version. */
function revise(machine: Machine, hour: number, splice: { from: number; to?: number; insert?: string }): void {
  const changes = changesToJson(ChangeSet.of(splice, machine.text.length));
  const numbers = { base: machine.note(note)!.version, sequence: machine.lastSequence(note, 'ann') + 1 };
  machine.run({ type: 'edit-note', note, ...numbers, changes, atMs: Date.UTC(2026, 0, 1, hour) }, 'ann');
}

it.each([
  ['c', ')'],
  ['png', ''],
  ['sketchbook12', `) ${'-'.repeat(100)}`],
])('a history names exactly what its versions do, wherever one was edited (type %s)', (type, ending) => {
  const first = `${'-'.repeat(100)} attachments/${'a'.repeat(64)}.${type}${ending}`;
  for (let from = 0; from < first.length; from += 1) {
    const machine = machineWithNote();
    revise(machine, 0, { from: 0, insert: first });
    revise(machine, 1, { from, to: from + 1, insert: 'x' });
    const inVersions = `${first}\n${machine.text}`.match(/(?<=attachments\/)a{64}\.[0-9a-z]{1,12}/g);
    const found = [...referencesInVersionHistories([machine.find(note)!.past()])].flat();
    expect(new Set(found), `an edit at ${from}`).toEqual(new Set(inVersions));
  }
});
