import { expect, it } from 'vitest';
import { addHistory, type ArrivingHistory } from '../../../src/notebook/editing/add-history.ts';
import { allVersionsOf, versionsOf } from '../../../src/text/history/portable-versions.ts';
import type { MergeWarning } from '../../../src/notes/text/merge-warnings.ts';
import { runToCompletion } from '../../../src/notes/text/run-to-completion.ts';
import { limits, type Command } from '../../../src/notes/types.ts';
import { systemClock } from '../../../src/system/clock.ts';
import { machineWithNote, note, type Machine } from '../../notes/support/commands.ts';

const side = { editor: 'ann', atMs: 1, text: 'b' };
const warning: MergeWarning = { id: 1, from: 0, text: 'aa', sides: [side, side], isCut: false };
const historyOf = (machine: Machine) =>
  runToCompletion(versionsOf(machine.find(note)!.past())).map(({ atMs, after }) => [atMs, after.length]);

it('a history that needs several commands is completed after an interruption, and its warnings are added once', async () => {
  const source = machineWithNote();
  const target = machineWithNote();
  const count = 1_200;
  const edit = (i: number) => ({ base: i, sequence: i + 1, atMs: (i + 1) * limits.revisionPauseMs });
  for (let i = 0; i < count; i += 1)
    source.run({ type: 'edit-note', note, ...edit(i), changes: i === 0 ? [[0, 'a']] : [i, [0, 'a']] });
  const { atMs } = edit(count - 1);
  target.run({ type: 'edit-note', note, base: 0, sequence: 1, atMs, changes: [[0, source.text]] }, 'bo');

  let commandsLeft = 1;
  const run = (command: Command) =>
    commandsLeft-- > 0
      ? Promise.resolve({ index: 0, outcome: target.run(command, 'bo').outcome })
      : Promise.reject(new Error('No answer.'));
  const plan: ArrivingHistory['plan'] = function* (past) {
    const destination = { versions: yield* versionsOf(past), text: past.text, isArrival: () => true };
    return { versions: yield* allVersionsOf(source.find(note)!.past()), destination };
  };
  const parts = { clock: systemClock, notes: target, consensus: { run } };
  const add = () => addHistory(parts, note, { source, plan, formerTitles: ['Draft'], warnings: [warning] }, Infinity);

  await expect(add()).rejects.toThrow('No answer.');
  commandsLeft = Infinity;
  await add();
  expect(historyOf(target)).toEqual(historyOf(source));
  expect((target.find(note)?.titles ?? []).map(({ title }) => title)).toEqual(['Draft', 'Plan']);
  expect(target.find(note)?.warnings ?? []).toEqual([warning]);

  target.run({ type: 'settle-doubt', note, doubt: warning.id, sequence: 1 });
  await add();
  expect([target.find(note)?.warnings ?? [], historyOf(target).length]).toEqual([[], count]);
});
