import { expect, it } from 'vitest';
import { insertedRanges } from '../../src/text/inserted-ranges.ts';
import { machineWithNote, note } from '../notes/support/commands.ts';

it("inserted ranges cover other editors' surviving text, with adjacent insertions coalesced", () => {
  const machine = machineWithNote();
  machine.edit('me', 1, 0, [[0, 'one two']]);
  machine.edit('bo', 1, 1, [3, [0, 'a'], 4]);
  machine.edit('bo', 2, 2, [4, [0, 'bc'], 4]);
  machine.edit('me', 2, 3, [[0, 'my '], 10]);
  machine.edit('ana', 1, 4, [13, [0, ' gone', 'ana']]);
  machine.edit('me', 3, 5, [13, [6], 3]);
  expect(machine.text).toBe('my oneabc twoana');
  const ranges = insertedRanges(machine.find(note)!.history(1)!, 'me');
  expect(ranges.map(({ from, to, by }) => [by, machine.text.slice(from, to)])).toEqual([
    ['bo', 'abc'],
    ['ana', 'ana'],
  ]);
});
