import { expect, it } from 'vitest';
import { addDays, dayAt } from '../../../src/api/shared/calendar.ts';
import { ScatteredGroup } from './support.ts';

const group = new ScatteredGroup();

it('search finds notes by who edited them and when, including unsent work and imports', async () => {
  const [ana, bo] = await group.open();
  const today = dayAt(ana.member.lifecycle.requireCluster().parts.clock.dateMs());
  await group.import(ana, [
    { title: 'Old', text: 'We decided on tents', dateMs: new Date(2020, 4, 5, 23, 59).getTime() },
  ]);
  const { note } = await group.call(bo, 'notes.create', { title: 'Minutes' });
  await group.call(bo, 'notes.append', { note, text: '- [ ] We decided on boats' });
  await group.office.gather();
  await group.call(ana, 'notes.edit', { note, splices: [{ from: 3, to: 4, insert: 'x' }], committed: true });
  await group.rooms();
  const unsent = await group.call(ana, 'notes.create', { title: 'Unsent' });
  await group.call(ana, 'notes.append', { note: unsent.note, text: 'We decided nothing' });

  const find = async (filters: string): Promise<string[]> => {
    const { hits } = await group.call(ana, 'search', { text: `decided ${filters}`, operators: true });
    return hits!.map(({ line }) => line.title).sort();
  };
  expect(await find('by:bo')).toEqual(['Minutes']);
  expect(await find('by:me')).toEqual(['Minutes', 'Old', 'Unsent']);
  expect(await find('by:@Ana -by:"Bo"')).toEqual(['Old', 'Unsent']);
  expect(await find('by:B')).toEqual([]);
  expect(await find('after:yesterday')).toEqual(['Minutes', 'Unsent']);
  expect(await find(`after:${addDays(today, 2)}`)).toEqual([]);
  expect(await find('after:2020-05-05 before:2020-05-06')).toEqual(['Old']);
  expect(await find('before:2020-05-05')).toEqual([]);
  expect(await find('before:2021')).toEqual(['Old']);
  expect(await find('by:Bo before:2021')).toEqual([]);
  expect(await find('before:lunch')).toEqual([]);
  expect(await find('by: after:')).toHaveLength(3);
});
