import { afterEach, expect, test } from 'vitest';
import { everyoneVotes } from '../support/members/harness.ts';
import { Lan, type Laptop, membersOf } from './support/lan.ts';

let lan: Lan;
afterEach(() => lan.close());

/** Returns `joined`, or the error code. */
const joinWith = (link: string, laptop: Laptop): Promise<string> =>
  laptop.member.call('joinByInvite', { link }).then(
    () => 'joined',
    (error: unknown) => (error as { code: string }).code,
  );
const invite = (laptop: Laptop, expiresInMs = 600_000): Promise<{ invite: string; link: string }> =>
  laptop.member.call('createInvite', { expiresInMs });
const stateOf = ({ member }: Laptop, id: string): string | undefined =>
  member.status.invites.find((each) => each.invite === id)?.state;

test('an invite admits one laptop even without multicast, and none once it is used, revoked or expired', async () => {
  lan = await Lan.open();
  const [ana, bo] = (await lan.cluster('Ana', 'Bo')) as [Laptop, Laptop];
  const [chen, dana] = (await lan.addAll('Chen', 'Dana')) as [Laptop, Laptop];
  for (const { machine } of [chen, dana]) await machine.dropMulticast();
  const used = await invite(ana);
  const revoked = await invite(ana);
  const expired = await invite(ana, 1_000);
  expect(await joinWith(used.link, chen)).toBe('joined');
  expect(await joinWith(used.link, dana)).toBe('invite-used');
  await bo.member.call('revokeInvite', { invite: revoked.invite });
  expect(await joinWith(revoked.link, dana)).toBe('invite-revoked');
  await bo.member.until('the invite has expired', () => stateOf(bo, expired.invite) === 'expired');
  expect(await joinWith(expired.link, dana)).toBe('invite-expired');
  await everyoneVotes(membersOf([ana, bo, chen]), 3);
});

test('a laptop can join with an invite while the inviter sleeps', async () => {
  lan = await Lan.open();
  const [ana, bo, chen] = (await lan.cluster('Ana', 'Bo', 'Chen')) as [Laptop, Laptop, Laptop];
  const dana = await lan.add('Dana');
  const { link, invite: id } = await invite(ana);
  await Promise.all(
    [bo, chen].map(({ member }) => member.until('the invite is replicated', ({ invites }) => invites.length === 1)),
  );
  await ana.sleep();
  expect(await joinWith(link, dana)).toBe('joined');
  await ana.wake();
  await everyoneVotes(membersOf([ana, bo, chen, dana]), 4);
  await ana.member.until('the inviter knows that the invite was used', () => stateOf(ana, id) === 'used');
});

test('a laptop that joins with an invite during a partition is added once', async () => {
  lan = await Lan.open();
  const [ana, bo, chen] = (await lan.cluster('Ana', 'Bo', 'Chen')) as [Laptop, Laptop, Laptop];
  const dana = await lan.add('Dana');
  const { link, invite: id } = await invite(ana);
  // Dana reaches only the inviter, which has no majority.
  await lan.network.split([ana.machine, dana.machine], [bo.machine, chen.machine]);
  const joining = joinWith(link, dana);
  await dana.member.until('Dana is joining', ({ phase }) => phase.type === 'joining');
  await ana.member.until('the inviter has no majority', ({ cluster }) => cluster?.writable === false);
  await lan.network.rejoin();
  expect(await joining).toBe('joined');
  await everyoneVotes(membersOf([ana, bo, chen, dana]), 4);
  await bo.member.until('the invite is used', () => stateOf(bo, id) === 'used');
  const { entries } = await ana.member.call('log', { limit: 100 });
  const added = entries.filter(
    ({ what }) =>
      what.type === 'configuration' &&
      what.changes.some(({ change, member }) => change === 'add-learner' && member === dana.id),
  );
  expect(added).toHaveLength(1);
});
