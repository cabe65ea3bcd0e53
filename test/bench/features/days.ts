/** The features about dates: daily notes, due tasks and searching by time. */
import assert from 'node:assert/strict';
import { addDays, dayAt } from '../../../src/api/shared/calendar.ts';
import { Shell } from '../../cli/support/shell.ts';
import type { Laptops } from '../../support/members/harness.ts';
import type { Inputs } from './inputs.ts';
import { folderOf, probed, startWithNotebook, timeoutMs, type Feature } from './trial.ts';

const daysInMonth = 30;

export const dayFeatures = {
  async 'today-api'(laptops, inputs) {
    const { member } = await startWithNotebook(laptops, inputs, inputs.journal());
    const run = async (): Promise<void> => {
      const before = (await member.call('notes.days', {})).dates.length;
      for (let day = 0; day < daysInMonth; day += 1) {
        const date = addDays(dayAt(Date.now()), day);
        assert.equal((await member.call('notes.day', { date })).state, 'unwritten');
        await member.call('notes.startDay', { date, text: 'Pump' });
      }
      assert.equal((await member.call('notes.days', {})).dates.length, before + daysInMonth);
    };
    return { members: [member], run };
  },

  async 'today-cli'(laptops, inputs) {
    const { member } = await startWithNotebook(laptops, inputs, inputs.journal());
    const run = async (): Promise<void> => {
      await Shell.of(member).output('today', 'Fixed the pump');
      assert.match(await Shell.of(member).output('today'), /Fixed the pump/);
    };
    return { members: [member], run };
  },

  async 'tasks-due'(laptops, inputs) {
    const { member } = await startWithNotebook(laptops, inputs);
    const run = async (): Promise<void> => {
      assert.ok((await member.call('inbox.list', {})).tasks.total > 0);
      assert.ok((await member.call('tasks.list', { due: '2027-03-15' })).total > 0);
    };
    return { members: [member], run };
  },

  async 'search-filters'(laptops, inputs) {
    const { member, count } = await startWithOwnNotes(laptops, inputs);
    const run = async (): Promise<void> => {
      const found = async (text: string): Promise<number | undefined> =>
        (await member.call('search', { text, all: true, operators: true })).hits?.length;
      assert.equal(await found('by:Ana'), count);
      assert.equal(await found('by:me after:yesterday'), count);
      assert.equal(await found('the before:2001-01-01'), 0);
    };
    return { members: [member], run };
  },

  async 'search-cli'(laptops, inputs) {
    const { member } = await startWithOwnNotes(laptops, inputs);
    const run = async (): Promise<void> =>
      assert.match(await Shell.of(member).output('search', 'the', 'by:me', 'after:yesterday'), /Note \d/);
    return { members: [member], run };
  },
} satisfies Record<string, Feature>;

/** The notes of `startWithNotebook` are not Ana's, so this imports them. */
async function startWithOwnNotes(laptops: Laptops, inputs: Inputs): ReturnType<typeof startWithNotebook> {
  const member = (await laptops.clusterOf([probed('Ana')]))[0]!;
  const path = await folderOf(laptops, inputs.shortNotes());
  return { member, count: (await member.call('notes.import', { path, timeoutMs })).imported.length };
}
