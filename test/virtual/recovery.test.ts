import { afterEach, expect, it } from 'vitest';
import type { Laptop } from './support/laptop.ts';
import { Office } from './support/office.ts';

let office: Office;
afterEach(() => office.close());

const recover = (laptop: Laptop) => office.time.finish(laptop.call('recover', { clusterName: 'Office', lost: [] }));
const lostMajorityOf = async (laptop: Laptop) =>
  (await office.time.finish(laptop.call('status', {}))).cluster?.lostMajority;
const refusal = { code: 'refused', message: expect.stringContaining('Bo reaches the leader') };

/** The in-memory network has no relays, just like a neighbour running an earlier release. */
async function anaReachesOnlyBo(): Promise<Laptop> {
  office = await Office.open({ laptops: 5 });
  office.arrange('AB', 'BCDE');
  await office.time.pass(15_000);
  return office.laptops[0]!;
}

it('a member refuses to recover while a neighbour has a leader, but recovers once the others are gone', async () => {
  const ana = await anaReachesOnlyBo();
  expect(await lostMajorityOf(ana)).toMatchObject({ neighbourWithLeader: 'Bo' });
  await expect(recover(ana)).rejects.toMatchObject(refusal);

  office.arrange('AB');
  await office.time.pass(15_000);
  expect(await lostMajorityOf(ana)).not.toHaveProperty('neighbourWithLeader');
  await recover(ana);
  expect(await lostMajorityOf(ana)).toBeNull();
});

it('a recovery waits for a response from a neighbour that has only just connected', async () => {
  const ana = await anaReachesOnlyBo();
  office.arrange('BCDE');
  await office.time.pass(15_000);
  office.arrange('AB', 'BCDE');
  const { connected } = ana.member.lifecycle.requireCluster().parts;
  while (connected.size === 0) await office.time.pass(10);
  await expect(recover(ana)).rejects.toMatchObject(refusal);
});

it.each([
  ['leader', 'active', 0],
  ['leader', 'idle', 70_000],
  ['follower', 'active', 0],
  ['follower', 'idle', 70_000],
])('the %s of an %s group can recover as soon as it reports the lost majority', async (role, _state, quietMs) => {
  office = await Office.open({ laptops: 5 });
  await office.time.pass(quietMs);
  const { cluster } = await office.time.finish(office.laptops[0]!.call('status', {}));
  const leader = office.laptops.find(({ member }) => member.self === cluster?.leader)!;
  const [follower, ...lost] = office.laptops.filter((laptop) => laptop !== leader);
  const survivor = role === 'leader' ? leader : follower!;
  // Slow syncs raise the election timeouts, so the leader takes longer to step down.
  if (quietMs === 0) {
    for (const { hardware } of office.laptops) hardware.syncMs = () => 600;
    await office.createNote('');
    for (const { hardware } of office.laptops) hardware.syncMs = null;
  }
  for (const laptop of lost) laptop.crash();

  while ((await lostMajorityOf(survivor)) === null) await office.time.pass(20);
  expect(await lostMajorityOf(survivor)).not.toHaveProperty('neighbourWithLeader');
  await recover(survivor);
  expect(await lostMajorityOf(survivor)).toBeNull();
});
