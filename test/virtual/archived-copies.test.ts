import { expect, it, onTestFinished } from 'vitest';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

it('an archived copy is listed even if a deleted one had the same folder name', async () => {
  const office = await Office.open({ laptops: 2 });
  onTestFinished(() => office.close());
  const { time } = office;
  const [ana, bo] = office.laptops as [Laptop, Laptop];
  /** Folders are named after the second, so Bo leaves at the same time by his own clock. */
  const leave = async (): Promise<string> => {
    bo.setDate(-time.nowMs);
    return (await time.finish(bo.call('leave', {}))).keptIn;
  };
  const copies = async () => (await time.finish(bo.call('copies.list', {}))).copies;

  const first = await leave();
  await time.finish(bo.call('copies.delete', { copy: (await copies())[0]!.copy }));
  const { link } = await time.finish(ana.call('createInvite', {}));
  await time.finish(bo.call('joinByInvite', { link }));
  await office.gather();
  expect(await leave()).toBe(first);
  expect(await copies()).toMatchObject([{ keptIn: first }]);
});
