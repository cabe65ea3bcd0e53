import { globSync } from 'node:fs';
import { afterEach, expect, it } from 'vitest';
import { Laptops } from '../support/members/harness.ts';

const laptops = new Laptops();
afterEach(() => laptops.close());

it('unsent text survives a crash, never leaks into the next group, and is deleted with the archived copy', async () => {
  const notes = [{ note: 'a'.repeat(32), knownTitle: 'Trip', typedTitle: 'Trip to the', comments: [] }];
  const [first] = await laptops.cluster('Ana');
  const clusterId = first!.status.cluster!.id;
  await first!.call('unsent.write', { clusterId, notes });
  await first!.end('SIGKILL');
  const ana = await laptops.restart(first!);
  expect(await ana.call('unsent.read', {})).toEqual({ clusterId, notes });

  await ana.call('leave', { force: true });
  await ana.call('create', { clusterName: 'Next' });
  await expect(ana.call('unsent.write', { clusterId, notes })).rejects.toMatchObject({ code: 'not-a-member' });
  expect((await ana.call('unsent.read', {})).notes).toEqual([]);

  const files = (): string[] => globSync('**/unsent.json*', { cwd: ana.dataDirectory });
  expect(files()).toHaveLength(1);
  const { copies } = await ana.call('copies.list', {});
  await ana.call('copies.delete', { copy: copies[0]!.copy });
  expect(files()).toEqual([]);
});
