import { afterEach, expect, it } from 'vitest';
import { Office } from '../support/office.ts';

let office: Office;
afterEach(() => office.close());

it('a laptop that is alone stops reporting its status, and has a leader within 3 s of a colleague’s return', async () => {
  office = await Office.open({ laptops: 3 });
  const { member } = office.laptops[0]!;
  office.arrange();
  await office.time.pass(120_000);
  let reports = 0;
  member.events.statusChanged.listen(() => (reports += 1));
  await office.time.pass(600_000);
  expect(reports).toBe(0);

  office.arrange('AB');
  expect(await office.time.until(() => member.status().cluster?.writable === true, 3_000)).toBe(true);
});
