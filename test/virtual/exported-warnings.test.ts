import { expect, it, onTestFinished } from 'vitest';
import { readNotesToExport } from '../../src/word/read-source.ts';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

it('an export lists the notes that have merge warnings', async () => {
  const office = await Office.open({ laptops: 3 });
  onTestFinished(() => office.close());
  const [ana, bo] = office.laptops as [Laptop, Laptop];
  const note = await office.createNote('The gate may be opened.');
  const settled = await office.createNote('Lock up at ten.');
  office.arrange('AC');
  await office.time.pass(8_000);
  await office.time.finish(bo.call('notes.edit', { note, splices: [{ from: 13, to: 13, insert: 'not ' }] }));
  await office.time.finish(ana.call('notes.edit', { note, splices: [{ from: 16, to: 22, insert: 'kept shut' }] }));
  await office.time.pass(8_000);
  await office.gather();

  const unsettled = [{ note, versions: 0, doubts: 1, suggestions: 0 }];
  expect(await office.time.finish(readNotesToExport(ana, [note, settled], ''))).toMatchObject({ unsettled });
});
