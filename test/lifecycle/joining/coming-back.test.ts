import { afterEach, expect, it } from 'vitest';
import { everyoneVotes, idOf, leaderOf, type MemberProcess } from '../../support/members/harness.ts';
import { notesOf, longTimeout, writeNote } from '../../support/members/notes.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
afterEach(() => laptops.close());

it('a laptop that left while the other members were offline is told why old invites fail, and rejoins with a new one', async () => {
  const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [MemberProcess, MemberProcess, MemberProcess];
  await writeNote(ana, 'Plan', 'tent');
  const own = await chen.call('createInvite', {});
  const expired = await ana.call('createInvite', { expiresInMs: 1_000 });
  const revoked = await ana.call('createInvite', {});
  await ana.call('revokeInvite', { invite: revoked.invite });
  await ana.until('an invite has expired', ({ invites }) => invites.some(({ state }) => state === 'expired'));
  await Promise.all([ana.end('SIGKILL'), bo.end('SIGKILL')]);
  await chen.call('leave', { force: true, timeoutMs: 100 });
  const team = [await laptops.restart(ana), await laptops.restart(bo)] as const;
  await leaderOf([...team]);

  const refusals = [
    [expired, 'invite-expired'],
    [revoked, 'invite-revoked'],
    [own, 'invite-revoked'],
  ] as const;
  for (const [{ link }, code] of refusals)
    await expect(chen.call('joinByInvite', { link })).rejects.toMatchObject({ code });
  expect((await team[0].now()).cluster?.members).toHaveLength(3);

  await chen.call('joinByInvite', { link: (await team[0].call('createInvite', {})).link });
  await everyoneVotes([...team, chen]);
  expect(await notesOf(chen)).toEqual([['Plan', 'tent']]);
  expect((await team[0].now()).invites[0]).toMatchObject({ state: 'used', by: { name: 'Chen' } });
});

it('a removed guest cannot rejoin with any room invite that it has already used', async () => {
  const [[ana], bo] = (await Promise.all([laptops.cluster('Ana'), laptops.start({ name: 'Bo' })])) as [
    [MemberProcess],
    MemberProcess,
  ];
  const links: string[] = [];
  while (links.length < 2) {
    const { link } = await ana.call('createInvite', { room: true, guestsVote: true });
    links.push(link);
    await bo.call('joinByInvite', { link });
    await everyoneVotes([ana, bo]);
    await ana.call('remove', { members: [idOf(bo)], keepInvites: true, timeoutMs: 60_000 });
    await bo.until('it is removed', ({ phase }) => phase.type === 'removed');
  }
  for (const link of links)
    await expect(bo.call('joinByInvite', { link })).rejects.toMatchObject({ code: 'invite-used' });
});

it('a rejoining laptop replays the whole log without repeating notices or link updates', async () => {
  let [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
  const changed = await writeNote(ana, 'Plan', 'Monday at the harbour to plan the trip');
  const deleted = await writeNote(ana, 'Old', 'Monday');
  await writeNote(ana, 'Index', 'See [[Plan]].');
  await ana.call('notes.rename', { note: changed, title: 'Trip', ...longTimeout });
  await notesOf(bo);

  await bo.end('SIGTERM');
  await ana.call('notes.edit', { note: changed, splices: [{ from: 21, to: 21, insert: ' near the crane' }] });
  await ana.call('notes.delete', { note: deleted, ...longTimeout });
  await ana.end('SIGKILL');
  bo = await laptops.restart(bo);
  await bo.until('it writes alone', ({ cluster }) => (cluster?.lostMajority ?? null) !== null);
  for (const note of [changed, deleted])
    await bo.call('notes.edit', { note, splices: [{ from: 0, to: 6, insert: 'Friday' }] });
  ana = await laptops.restart(ana);
  const told = (): string[] => ana.notices.map(({ type }) => type).sort();
  await laptops.poll(told).toEqual(['check-merge', 'note-returned']);

  await everyoneVotes([ana, bo]);
  await ana.call('leave', longTimeout);
  ana.notices.length = 0;
  await ana.call('joinByInvite', { link: (await bo.call('createInvite', longTimeout)).link });
  await everyoneVotes([ana, bo]);
  await writeNote(ana, 'Back', 'again');
  const { entries } = await ana.call('log', { limit: 200 });
  expect({ told: told(), updates: entries.filter(({ what }) => what.type === 'update-links').length }).toEqual({
    told: [],
    updates: 1,
  });
});
