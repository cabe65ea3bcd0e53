/** One side links to "This week", while the other renames that note and starts a new "This week". */
import { expect, it } from 'vitest';
import { writeFileDurably } from '../../../src/storage/files/durable-file.ts';
import type { Laptop } from '../support/laptop.ts';
import { SplitGroup } from './split-group.ts';

const cases = (
  ['an outage', 'a restart', 'a repair', 'a rejoin', 'a rejoin of the side that was left behind'] as const
).flatMap((separation) => (['links', 'renames'] as const).map((role) => [separation, role] as const));

it.each(cases)('every link keeps its note after %s, if the laptop that was away %s', async (separation, role) => {
  const group = await SplitGroup.open({ laptops: 3 });
  const [ana, bo] = group.laptops;
  const meant = await group.office.createNote('We take the bus.', 'This week');
  const index = await group.office.createNote('Old: [[This week]]\n\nMiddle\n\nEnd', 'Index');
  await group.arrange('AC');
  if (separation === 'a rejoin') await group.recover(bo);
  if (separation === 'a rejoin of the side that was left behind') {
    await group.arrange('A');
    await group.recover(ana);
  }
  const [linker, renamer]: readonly [Laptop, Laptop] = role === 'links' ? [bo, ana] : [ana, bo];
  await group.replace(linker, index, 'Middle', 'Bus: [[This week]] or [plan](This%20week.md)');
  await group.call(renamer, 'notes.rename', { note: meant, title: 'Week 12' });
  await group.office.time.pass(3_000);
  await group.call(renamer, 'notes.create', { title: 'This week' });
  await group.office.time.pass(3_000);
  await group.replace(renamer, index, 'End', 'New: [[This week]]');
  if (separation === 'a restart') await group.office.time.finish(bo.quit());
  if (separation === 'a repair') {
    await group.office.time.pass(3_000);
    await group.restart(bo, () => writeFileDurably('/data/log/seal', Buffer.from('damaged '.repeat(99)), bo.disk));
  }
  await group.arrange('ABC');
  if (separation === 'a restart') await group.office.time.finish(bo.start());
  if (separation.startsWith('a rejoin')) await group.rejoin(bo);
  await group.arrange('ABC');
  expect(await group.read(ana, index)).toBe(
    'Old: [[Week 12]]\n\nBus: [[Week 12]] or [plan](Week%2012.md)\n\nNew: [[This week]]',
  );
});
