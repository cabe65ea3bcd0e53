import { afterEach, expect, it } from 'vitest';
import { idOf, Laptops, type MemberProcess } from '../support/members/harness.ts';
import { backdateLastSeen } from '../support/members/sightings.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

it('a member reports laptops not seen for two weeks, unless they wrote while it was offline itself', async () => {
  const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [MemberProcess, MemberProcess, MemberProcess];
  await bo.call('registers.set', { name: 'last words', value: 'AQ==' });
  await ana.call('notes.list', { linearizable: true });
  await ana.end('SIGTERM');
  await chen.call('registers.set', { name: 'sign of life', value: 'AQ==', timeoutMs: 30_000 });
  await chen.end('SIGTERM');
  await bo.end('SIGTERM');

  await backdateLastSeen(ana.dataDirectory, 13);
  let back = await laptops.restart(ana);
  expect(back.status.unseen).toEqual([]);
  await back.end('SIGTERM');

  await backdateLastSeen(ana.dataDirectory, 15);
  back = await laptops.restart(ana);
  expect(back.status.unseen.map(({ member }) => member).sort()).toEqual([idOf(bo), idOf(chen)].sort());
  await laptops.restart(bo);
  await back.until('Bo is here, and brings the entry of Chen', ({ unseen }) => unseen.length === 0);
});
