import { afterEach, expect, it } from 'vitest';
import { idOf, Laptops, type MemberProcess } from '../support/members/harness.ts';
import { VirtualLaptops } from '../support/members/virtual-laptops.ts';
import { backdateLastSeen } from '../support/members/sightings.ts';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

it('a member reports laptops not seen for two weeks, unless they wrote while it was offline itself', async () => {
  const [ana, bo, chen] = (await realLaptops.cluster('Ana', 'Bo', 'Chen')) as [
    MemberProcess,
    MemberProcess,
    MemberProcess,
  ];
  await bo.call('registers.set', { name: 'last words', value: 'AQ==' });
  await ana.call('notes.list', { linearizable: true });
  await ana.end('SIGTERM');
  await chen.call('registers.set', { name: 'sign of life', value: 'AQ==', timeoutMs: 30_000 });
  await chen.end('SIGTERM');
  await bo.end('SIGTERM');

  await backdateLastSeen(ana.dataDirectory, 13);
  let back = await realLaptops.restart(ana);
  expect(back.status.unseen).toEqual([]);
  await back.end('SIGTERM');

  await backdateLastSeen(ana.dataDirectory, 15);
  back = await realLaptops.restart(ana);
  expect(back.status.unseen.map(({ member }) => member).sort()).toEqual([idOf(bo), idOf(chen)].sort());
  await realLaptops.restart(bo);
  await back.until('Bo is here, and brings the entry of Chen', ({ unseen }) => unseen.length === 0);
});

it('a new member does not claim to have met a laptop that was away when it joined', async () => {
  const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [MemberProcess, MemberProcess, MemberProcess];
  await chen.end('SIGKILL');
  const dee = await laptops.start({ name: 'Dee' });
  await dee.call('joinByInvite', { link: (await ana.call('createInvite', {})).link });
  const hasMet = (other: MemberProcess): boolean =>
    dee.status.sightings.some(({ member, atMs }) => member === idOf(other) && atMs !== null);
  await dee.until('she has met the two who are here', () => hasMet(ana) && hasMet(bo));
  expect(dee.status.sightings.find(({ member }) => member === idOf(chen))?.atMs).toBeNull();
});
