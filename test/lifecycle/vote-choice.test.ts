import { afterEach, expect, it } from 'vitest';
import { everyoneVotes, joinAt, Laptops, type MemberProcess } from '../support/members/harness.ts';
import { VirtualLaptops } from '../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

const ruleOn = async (member: MemberProcess): Promise<unknown> => (await member.now()).cluster?.votes;

it('under the `keep` voting policy, the first three of five members to quit form a majority when they restart, even from snapshots', async () => {
  const names = ['Ana', 'Bo', 'Chen', 'Dee', 'Eli'];
  const all = await Promise.all(names.map((name, at) => laptops.start({ name, snapshotEntries: at === 0 ? 3 : 999 })));
  const [ana, ...others] = all as [MemberProcess, ...MemberProcess[]];
  await ana.call('create', { clusterName: 'Camp', votes: 'keep' });
  await joinAt(ana, ...others);
  await everyoneVotes(all);
  expect(await ana.call('sleep', { timeoutMs: 30_000 })).toEqual({ closing: 'keeping' });
  for (const member of all) await member.end('SIGTERM');

  const back = await Promise.all(all.slice(0, 3).map((member) => laptops.restart(member)));
  expect(await Promise.all(back.map(ruleOn))).toEqual(['keep', 'keep', 'keep']);
  await back[0]!.call('registers.set', { name: 'day', value: 'AQ==', timeoutMs: 30_000 });
});

it('`--votes` only sets the policy if the cluster has none yet', async () => {
  const [ana, bo] = await Promise.all([
    realLaptops.start({ name: 'Ana' }),
    realLaptops.start({ name: 'Bo', votes: 'keep' }),
  ]);
  const path = `${await realLaptops.folder()}/notes.raftpad`;
  await ana.call('create', { clusterName: 'By a script' });
  expect(await ruleOn(ana)).toBe('keep');
  await ana.call('backup.save', { path });
  await ana.call('leave', {});
  await ana.call('backup.restore', { path, clusterName: 'Restored' });
  expect(await ruleOn(ana)).toBe(null);

  await joinAt(ana, bo);
  await ana.until('the rule is chosen', ({ cluster }) => cluster?.votes === 'keep');
  await ana.call('setVotes', { votes: 'shrink' });
  await bo.call('registers.set', { name: 'later', value: 'AQ==' });
  await bo.call('registers.set', { name: 'still later', value: 'AQ==' });
  const { entries } = await bo.call('log', {});
  const changes = entries.flatMap(({ what }) => (what.type === 'configuration' ? what.changes : []));
  expect(changes.filter(({ change }) => change.endsWith('-votes'))).toMatchObject([
    { change: 'shrink-votes', memberName: 'Ana' },
    { change: 'keep-votes', memberName: 'Bo' },
  ]);
});
