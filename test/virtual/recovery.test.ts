import { afterEach, expect, it } from 'vitest';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

let office: Office;
afterEach(() => office.close());

const recover = (laptop: Laptop) => office.time.finish(laptop.call('recover', { clusterName: 'Office' }));
const lostMajorityOf = async (laptop: Laptop) =>
  (await office.time.finish(laptop.call('status', {}))).cluster?.lostMajority;
const refusal = { code: 'refused', message: expect.stringContaining('Bo reaches the leader') };

/** The network in memory has no carriers, like a neighbour with an earlier release. */
async function anaReachesOnlyBo(): Promise<Laptop> {
  office = await Office.open({ laptops: 5 });
  office.arrange('AB', 'BCDE');
  await office.time.pass(15_000);
  return office.laptops[0]!;
}

it('refuses to go on without the others while a neighbour has a leader, and allows it once they are gone', async () => {
  const ana = await anaReachesOnlyBo();
  expect(await lostMajorityOf(ana)).toMatchObject({ neighbourWithLeader: 'Bo' });
  await expect(recover(ana)).rejects.toMatchObject(refusal);

  office.arrange('AB');
  await office.time.pass(15_000);
  expect(await lostMajorityOf(ana)).not.toHaveProperty('neighbourWithLeader');
  await recover(ana);
  expect(await lostMajorityOf(ana)).toBeNull();
});

it('waits for the answer of a neighbour that has only just connected', async () => {
  const ana = await anaReachesOnlyBo();
  office.arrange('BCDE');
  await office.time.pass(15_000);
  office.arrange('AB', 'BCDE');
  const { connected } = ana.member.lifecycle.requireCluster().parts;
  while (connected.size === 0) await office.time.pass(10);
  await expect(recover(ana)).rejects.toMatchObject(refusal);
});
