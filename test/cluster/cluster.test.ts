import { afterEach, expect, it } from 'vitest';
import { Laptops, leaderOf, type MemberProcess } from '../support/members/harness.ts';
import { VirtualLaptops } from '../support/members/virtual-laptops.ts';
import { appendText, readText } from '../support/members/notes.ts';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

it('a single member keeps its notes and registers after a crash', async () => {
  const [ana] = await realLaptops.cluster('Ana');
  const { note } = await ana!.call('notes.create', { title: 'Field trip' });
  await appendText(ana!, note, 'Check the tents.');
  await ana!.call('registers.set', { name: 'x', value: 'aGk=' });
  await ana!.end('SIGKILL');

  const again = await realLaptops.startIn(ana!.dataDirectory, { name: 'Ignored' });
  expect(again.status.self.member).toBe(ana!.status.self.member);
  expect(again.status.self.name).toBe('Ana');
  expect(again.status.cluster?.name).toBe('Field team');
  expect((await again.call('notes.list', { linearizable: true })).notes).toMatchObject([
    { note, title: 'Field trip', preview: 'Check the tents.' },
  ]);
  expect(await again.call('registers.get', { name: 'x', linearizable: true })).toEqual({ value: 'aGk=' });
  await appendText(again, note, ' And the stove.');
  expect(await readText(again, note)).toBe('Check the tents. And the stove.');
});

it('a member that is renamed while it creates a cluster keeps its new name and the cluster', async () => {
  const ana = await realLaptops.start({ name: 'Ana' });
  await Promise.all([
    ana.call('create', { clusterName: 'Field team' }),
    ...['A', 'B', 'C', 'D'].map((name) => ana.call('setName', { name })),
  ]);
  await ana.end('SIGTERM');
  const again = await realLaptops.restart(ana);
  expect(again.status.cluster?.name).toBe('Field team');
  expect(again.status.self.name).toBe('D');
});

it('calls that need a cluster, and unknown calls, fail with an error code', async () => {
  const ana = await realLaptops.start({ name: 'Ana' });
  await expect(ana.call('notes.create', { title: 'x' })).rejects.toMatchObject({ code: 'not-a-member' });
  await expect(ana.call('leave', {})).rejects.toMatchObject({ code: 'not-a-member' });
  await expect(ana.client.request('formatDisk', {})).rejects.toMatchObject({ code: 'unknown-method' });
});

it("every member shows everyone's text", async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Chen');
  const { note } = await members[0]!.call('notes.create', { title: 'Field trip' });
  for (const member of members) await appendText(member, note, `${member.options.name}. `);
  for (const member of members) expect(await readText(member, note)).toBe('Ana. Bo. Chen. ');
  for (const member of members) {
    const { cluster } = await member.now();
    expect(cluster?.members.map(({ name }) => name).sort()).toEqual(['Ana', 'Bo', 'Chen']);
  }
});

it('the others can write after the leader crashes, and it catches up when it returns', async () => {
  const members = await realLaptops.cluster('Ana', 'Bo', 'Chen');
  const leader = await leaderOf(members);
  const others = members.filter((member) => member !== leader);
  const { note } = await leader.call('notes.create', { title: 'Field trip' });
  await leader.end('SIGKILL');
  await others[0]!.call('registers.set', { name: 'x', value: 'aGk=' });
  await appendText(others[1]!, note, 'Written without the leader.');

  const back = await realLaptops.restart(leader);
  expect(await readText(back, note)).toBe('Written without the leader.');
});

it('the notes and members are the same after all members were restarted', async () => {
  const members = await realLaptops.cluster('Ana', 'Bo', 'Chen');
  const { note } = await members[1]!.call('notes.create', { title: 'Field trip' });
  await appendText(members[2]!, note, 'Kept.');
  await Promise.all(members.map((member) => member.end('SIGTERM')));
  const back = await Promise.all(members.map((member) => realLaptops.restart(member)));
  for (const member of back) {
    expect(await readText(member, note)).toBe('Kept.');
    expect(member.status.cluster?.members).toHaveLength(3);
  }
});

it('only one of several simultaneous `compareAndSet` calls changes the register', async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Chen');
  const attempts = await Promise.all(
    members.map((member) =>
      member.call('registers.compareAndSet', {
        name: 'lock',
        expected: null,
        value: Buffer.from(member.options.name).toString('base64'),
      }),
    ),
  );
  expect(attempts.filter(({ swapped }) => swapped)).toHaveLength(1);
  const winner = attempts.find(({ swapped }) => swapped)!.current;
  for (const attempt of attempts) expect(attempt.current).toBe(winner);
  for (const member of members)
    expect(await member.call('registers.get', { name: 'lock', linearizable: true })).toEqual({ value: winner });
});

it('linearizable calls without a majority fail with `timeout` at their deadline', async () => {
  const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [MemberProcess, MemberProcess, MemberProcess];
  await Promise.all([bo.end('SIGKILL'), chen.end('SIGKILL')]);
  await expect(ana.call('registers.get', { name: 'x', linearizable: true, timeoutMs: 700 })).rejects.toMatchObject({
    code: 'timeout',
  });
  await expect(ana.call('registers.set', { name: 'x', value: 'aGk=', timeoutMs: 700 })).rejects.toMatchObject({
    code: 'timeout',
  });
  expect(await ana.call('registers.get', { name: 'x' })).toEqual({ value: null });
});
