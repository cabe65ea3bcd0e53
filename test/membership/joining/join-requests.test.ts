import { afterEach, expect, it } from 'vitest';
import {
  addressOf,
  requestJoinAt,
  everyoneVotes,
  idOf,
  Laptops,
  type MemberProcess,
} from '../../support/members/harness.ts';
import { appendText, readText } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

type Three = [MemberProcess, MemberProcess, MemberProcess];

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

it('every member shows a join request, and the laptop learns which member refused it', async () => {
  const [ana, bo] = (await realLaptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
  const dana = await realLaptops.start({ name: 'Dana' });
  await dana.call('requestJoin', { address: addressOf(ana) });
  const asking = await dana.until('it asks', ({ phase }) => phase.type === 'asking');
  expect(asking.phase).toMatchObject({ clusterName: 'Field team' });
  const asked = await bo.until('Bo sees it too', ({ joinRequests }) => joinRequests.length === 1);
  expect(asked.joinRequests[0]).toMatchObject({
    name: 'Dana',
    member: dana.status.self.member,
    fingerprint: dana.status.self.fingerprint,
  });
  // Dana asked Ana, but Bo also shows the six digits that are on Dana's screen.
  const agreed = await dana.until('it shows digits', ({ phase }) => phase.type === 'asking' && phase.code !== null);
  expect(agreed.phase).toMatchObject({ code: asked.joinRequests[0]?.code });
  expect(asked.joinRequests[0]?.code).toMatch(/^[0-9]{6}$/);
  await bo.call('refuse', { member: dana.status.self.member });
  const refused = await dana.until('it was refused', ({ phase }) => phase.type === 'refused');
  expect(refused.phase).toEqual({ type: 'refused', clusterName: 'Field team', by: 'Bo' });
  await ana.until('the request is gone', ({ joinRequests }) => joinRequests.length === 0);
  await dana.call('dismiss', {});
  await dana.until('it may try again', ({ phase }) => phase.type === 'alone');
});

it('a request is only approved with the digits that its laptop shows', async () => {
  const [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
  const dana = await laptops.start({ name: 'Dana' });
  await requestJoinAt(ana, dana);
  const code = ana.status.joinRequests[0]?.code ?? '';
  const members = [idOf(dana)];
  const wrongCode = String((Number(code) + 1) % 1_000_000).padStart(6, '0');
  await expect(ana.call('approve', { members, codes: { [idOf(dana)]: wrongCode } })).rejects.toThrow('wrong-code');
  expect(ana.status.cluster?.members).toHaveLength(1);
  expect(ana.status.joinRequests).toHaveLength(1);
  const codeWithSpace = `${code.slice(0, 3)} ${code.slice(3)}`;
  await ana.call('approve', { members, codes: { [idOf(dana)]: codeWithSpace } });
  await everyoneVotes([ana, dana]);
});

it('any member can approve a request, and the newcomer votes when it has caught up', async () => {
  const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
  const { note } = await ana.call('notes.create', { title: 'Field trip' });
  await appendText(ana, note, 'Before Dana came.');
  const dana = await laptops.start({ name: 'Dana' });
  await dana.call('requestJoin', { address: addressOf(ana) });
  await bo.until('Bo sees it', ({ joinRequests }) => joinRequests.length === 1);
  await bo.call('approve', { members: [dana.status.self.member] });
  await dana.until('it votes', ({ cluster }) => cluster?.members.some(({ self, vote }) => self && vote) === true);
  expect(await readText(dana, note)).toBe('Before Dana came.');
  await dana.until('it reaches all', ({ cluster }) => cluster?.reachable === 3);
});

it('several members can approve different requests at the same time', async () => {
  const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as Three;
  const [dana, emil, fatma] = (await startLaptops('Dana', 'Emil', 'Fatma')) as Three;
  await Promise.all([requestJoinAt(ana, dana), requestJoinAt(bo, emil), requestJoinAt(chen, fatma)]);
  await Promise.all(
    [ana, bo, chen].map((member) => member.until('all ask', ({ joinRequests }) => joinRequests.length === 3)),
  );
  await Promise.all([
    ana.call('approve', { members: [idOf(fatma)] }),
    bo.call('approve', { members: [idOf(dana)] }),
    chen.call('approve', { members: [idOf(emil)] }),
  ]);
  await everyoneVotes([ana, bo, chen, dana, emil, fatma]);
});

it('an approval admits and returns only the laptops whose requests are still open', async () => {
  const [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
  const [bo, chen] = (await startLaptops('Bo', 'Chen')) as [MemberProcess, MemberProcess];
  await requestJoinAt(ana, bo, chen);
  await chen.call('cancelJoin', {});
  await ana.until('one asks', ({ joinRequests }) => joinRequests.length === 1);
  expect(await ana.call('approve', { members: [idOf(bo), idOf(chen)] })).toEqual({ approved: [idOf(bo)] });
  await expect(ana.call('approve', { members: [idOf(chen)] })).rejects.toMatchObject({ code: 'unknown-member' });
  await everyoneVotes([ana, bo]);
});

it('a concurrent approval and refusal result in the same decision everywhere', async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Chen');
  const [ana, bo, chen] = members as [MemberProcess, MemberProcess, MemberProcess];
  const eve = await laptops.start({ name: 'Eve' });
  for (let round = 0; round < 6; round += 1) {
    await requestJoinAt(ana, eve);
    for (const member of [bo, chen]) {
      await member.until('it sees the request', ({ joinRequests }) => joinRequests.length === 1);
    }
    const approve = (): Promise<unknown> => bo.call('approve', { members: [idOf(eve)] });
    const refuse = (): Promise<unknown> => chen.call('refuse', { member: idOf(eve) });
    const [first, second] = round % 2 === 0 ? [approve, refuse] : [refuse, approve];
    const outcomes = await Promise.allSettled([first(), second()]);
    expect(outcomes.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected']);
    const isApproved = (outcomes[0].status === 'fulfilled') === (first === approve);
    await eve.until('it hears the outcome', ({ phase }) => phase.type === (isApproved ? 'member' : 'refused'));
    await everyoneVotes(members.concat(isApproved ? eve : []));
    if (isApproved) {
      await ana.call('remove', { members: [idOf(eve)] });
      await eve.until('it is removed', ({ phase }) => phase.type === 'removed');
    }
    await eve.call('dismiss', {});
  }
});

it('a withdrawn request disappears from the cluster', async () => {
  const [ana] = (await realLaptops.cluster('Ana')) as [MemberProcess];
  const dana = await realLaptops.start({ name: 'Dana' });
  await dana.call('requestJoin', { address: addressOf(ana) });
  await ana.until('the request shows', ({ joinRequests }) => joinRequests.length === 1);
  await dana.call('cancelJoin', {});
  await ana.until('the request is gone', ({ joinRequests }) => joinRequests.length === 0);
  await dana.until('it is alone', ({ phase }) => phase.type === 'alone');
});

it('an admitted laptop has no open request, even if it asked many times', async () => {
  const [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
  const bo = await laptops.start({ name: 'Bo' });
  await bo.call('requestJoin', { address: addressOf(ana) });
  await ana.until('the request shows', ({ joinRequests }) => joinRequests.length === 1);
  const approved = ana.call('approve', { members: [bo.status.self.member] });
  while (bo.status.cluster === null)
    await bo.call('requestJoin', { address: addressOf(ana) }).catch((error: unknown) => {
      expect(error).toMatchObject({ code: expect.stringMatching(/^(already-asking|already-a-member)$/) as string });
    });
  await approved;
  await everyoneVotes([ana, bo]);
  await bo.call('leave', {});
  await bo.until('it is in no cluster', ({ cluster }) => cluster === null);
  expect((await bo.call('status', {})).phase).toEqual({ type: 'alone' });
});

it('a laptop that creates its own cluster withdraws its request to another one', async () => {
  const [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
  const bo = await laptops.start({ name: 'Bo' });
  await bo.call('requestJoin', { address: addressOf(ana) });
  await ana.until('the request shows', ({ joinRequests }) => joinRequests.length === 1);
  await bo.call('create', { clusterName: 'My own' });
  const { note } = await bo.call('notes.create', { title: 'Mine' });
  await ana.until('the request is gone', ({ joinRequests }) => joinRequests.length === 0);
  expect((await bo.call('status', {})).cluster?.name).toBe('My own');
  expect((await bo.call('notes.list', {})).notes).toMatchObject([{ note }]);
});

it('a member that left without a majority can only be admitted again by a majority', async () => {
  const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [MemberProcess, MemberProcess, MemberProcess];
  await chen.end('SIGKILL');
  await bo.call('registers.set', { name: 'x', value: 'aGk=' });
  await ana.end('SIGKILL');
  await bo.call('leave', { force: true, timeoutMs: 300 });
  const chenBack = await laptops.restart(chen);
  await bo.call('requestJoin', { address: addressOf(chenBack) });
  await chenBack.until('the request shows', ({ joinRequests }) => joinRequests.length === 1);
  // Bo acknowledged x, but no longer has it. Without Ana, the entry could be lost.
  await expect(chenBack.call('approve', { members: [bo.status.self.member], timeoutMs: 1_000 })).rejects.toMatchObject({
    code: 'no-majority',
  });
  const anaBack = await laptops.restart(ana);
  await anaBack.call('approve', { members: [bo.status.self.member] }).catch(() => undefined);
  await chenBack.call('approve', { members: [bo.status.self.member] }).catch(() => undefined);
  await bo.until('it votes again', ({ cluster }) => cluster?.members.some(({ self, vote }) => self && vote) === true);
  for (const member of [anaBack, bo, chenBack]) {
    expect(await member.call('registers.get', { name: 'x', linearizable: true })).toEqual({ value: 'aGk=' });
  }
});

it('invisible characters are stripped from the name in a request', async () => {
  const [ana] = (await realLaptops.cluster('Ana')) as [MemberProcess];
  const dana = await realLaptops.start({ name: 'Da\u202Ena\u0007' });
  await dana.call('requestJoin', { address: addressOf(ana) });
  const { joinRequests } = await ana.until('the request shows', (status) => status.joinRequests.length === 1);
  expect(joinRequests[0]?.name).toBe('Dana');
  await expect(ana.call('setName', { name: 'two\nlines' })).rejects.toMatchObject({ code: 'invalid-request' });
});

it('a request to an invalid address is rejected', async () => {
  const ana = await realLaptops.start({ name: 'Ana' });
  for (const address of ['not an address', 'host:99999', '/ip4/1.2.3', '', '/ip4/127.0.0.1/udp/5']) {
    await expect(ana.call('requestJoin', { address }), address).rejects.toMatchObject({
      code: address === '' ? 'invalid-request' : 'bad-address',
    });
  }
});

it('a request to an address where nothing listens fails with `unreachable`', async () => {
  const ana = await realLaptops.start({ name: 'Ana' });
  await expect(ana.call('requestJoin', { address: '127.0.0.1:9' })).rejects.toMatchObject({ code: 'unreachable' });
});

const startLaptops = async (...names: string[]): Promise<MemberProcess[]> =>
  await Promise.all(names.map((name) => laptops.start({ name })));
