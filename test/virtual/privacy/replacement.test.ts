import { expect, it } from 'vitest';
import type { JoinRequestLine } from '../../../src/api/contract.ts';
import { BackupOffice, folder } from '../backups/support.ts';
import { clusterOf } from '../rejoin/split-group.ts';
import type { Laptop } from '../support/laptop.ts';

const o = new BackupOffice();

/** Ana's laptop is stolen, and her new one has found its backup. `present` are the initials of those who are with Bo. */
async function loseLaptop(laptops: number, present = '') {
  await o.setUp(laptops);
  const bo = o.office.laptops[1]!;
  await o.call('setLabel', { label: 'Office' });
  await o.call('createInvite', { room: true }, bo);
  const fresh = await o.newLaptop();
  o.office.arrange(`B${present}${fresh.name.charAt(0)}`);
  await o.pass(15_000);
  const { savedByTag: tag = '', clusterId } = (await o.call('backup.scan', { path: folder }, fresh)).backups[0]!;
  const ask = async (lostLaptop?: { tag?: string }): Promise<JoinRequestLine> => {
    await o.call('requestJoin', { clusterId, name: 'Ana', lostLaptop }, fresh);
    await o.pass(1_000);
    return bo.member.status().joinRequests[0]!;
  };
  const replace = ({ member, code }: JoinRequestLine) =>
    o.call('approveReplacement', { member, code, lost: o.ana.member.self }, bo);
  return { bo, fresh, tag, ask, replace };
}

function hasAccess(laptop: Laptop, seenBy: Laptop): boolean {
  const { members, recovery } = clusterOf(seenBy);
  return [...members, ...(recovery?.former ?? [])].some(({ member }) => member === laptop.member.self);
}

const hasOpenInvite = ({ member }: Laptop): boolean => member.status().invites.some(({ state }) => state === 'open');

it.each([
  ['with a majority', 3, 'C', false],
  ['in a group of two', 2, '', true],
  ['while the thief is online', 2, 'A', false],
])('one confirmation locks the lost laptop out and admits the new one, %s', async (_when, size, present, recovers) => {
  const { bo, fresh, tag, ask, replace } = await loseLaptop(size, present);
  const request = await ask({ tag });
  expect(request.lostLaptops).toMatchObject([{ name: 'Ana', label: 'Office', isOnlyColleague: size === 2 }]);
  expect(request.earlier).toBeUndefined();
  await replace(request);
  await o.pass(5_000);
  expect([hasAccess(fresh, bo), hasAccess(o.ana, bo), hasOpenInvite(bo)]).toEqual([true, false, false]);
  expect(clusterOf(bo).recovery !== null).toBe(recovers);
  expect((await o.call('notes.read', { note: o.note }, fresh)).text).toBe('0');
});

it('the new laptop never asks the lost one, even if no other is there', async () => {
  const { fresh, tag, ask } = await loseLaptop(2);
  o.office.arrange(`A${fresh.name.charAt(0)}`);
  await o.pass(60_000);
  expect(fresh.member.nearby().clusters).toHaveLength(1);
  await expect(ask({ tag })).rejects.toMatchObject({ code: 'unknown-cluster' });
});

it('a laptop that a recovery has left out is blocked', async () => {
  const { bo, fresh, tag, ask, replace } = await loseLaptop(2);
  await o.call('recover', { clusterName: 'Office', lost: [] }, bo);
  await o.pass(5_000);
  expect(hasAccess(o.ana, bo)).toBe(true);
  await replace(await ask({ tag }));
  expect([hasAccess(fresh, bo), hasAccess(o.ana, bo)]).toEqual([true, false]);
});

it('a colleague who is away is never left out by a replacement, whose request outlasts a recovery', async () => {
  const { bo, tag, ask, replace } = await loseLaptop(3);
  const request = await ask({ tag });
  await expect(replace(request)).rejects.toMatchObject({ code: 'no-majority' });
  expect(clusterOf(bo).recovery).toBeNull();

  await o.call('recover', { clusterName: 'Office', lost: [o.ana.member.self] }, bo);
  await o.pass(1_000);
  const [{ code, lostLaptops }] = bo.member.status().joinRequests as [JoinRequestLine];
  expect([code, lostLaptops]).toEqual([request.code, undefined]);
});

it('wrong digits change nothing', async () => {
  const { bo, tag, ask, replace } = await loseLaptop(2);
  await expect(replace({ ...(await ask({ tag })), code: '000000' })).rejects.toMatchObject({ code: 'wrong-code' });
  expect([clusterOf(bo).recovery, hasOpenInvite(bo)]).toEqual([null, true]);
});

it.each([
  ['a tag fits one laptop', true, ['Office']],
  ['a name fits all that have it', false, ['Office', 'Home']],
])('%s', async (_claim, hasTag, labels) => {
  const { tag, ask } = await loseLaptop(3, 'C');
  await o.call('setName', { name: 'Ana' }, o.office.laptops[2]);
  await o.call('setLabel', { label: 'Home' }, o.office.laptops[2]);
  const { lostLaptops } = await ask(hasTag ? { tag } : {});
  expect(lostLaptops?.map(({ label }) => label).sort()).toEqual(labels.toSorted());
});

it.each([true, false])('after a plain approval, the new laptop acts on the answer (lost: %s)', async (isLost) => {
  const { bo, fresh, tag, ask } = await loseLaptop(2);
  await o.call('recover', { clusterName: 'Office', lost: [] }, bo);
  await o.pass(5_000);
  const { member, lostLaptops } = await ask();
  expect(lostLaptops).toBeUndefined();
  await o.call('approve', { members: [member] }, bo);
  await o.pass(200);
  await o.call('reportOldLaptop', { tag, isLost }, fresh);
  await o.pass(1_000);
  expect([hasAccess(o.ana, bo), hasOpenInvite(bo)]).toEqual([!isLost, !isLost]);
  expect(clusterOf(fresh).namesakes).toMatchObject([{ state: 'own' }]);
});

it("a claim by name does not fall on the owner's other laptop once the lost one is locked out", async () => {
  const { bo, fresh, ask, replace } = await loseLaptop(3, 'C');
  const home = o.office.laptops[2]!;
  await o.call('setName', { name: 'Ana' }, home);
  await o.call('setLabel', { label: 'Home' }, home);
  await o.call('remove', { members: [o.ana.member.self] }, bo);
  await o.call('createInvite', {}, bo);

  const request = await ask({});
  expect(request.lostLaptops?.map(({ label, isLockedOut }) => [label, isLockedOut])).toEqual([
    ['Home', undefined],
    ['Office', true],
  ]);
  await replace(request);
  expect([hasAccess(fresh, bo), hasAccess(home, bo), hasOpenInvite(bo)]).toEqual([true, true, true]);
});

it('a guest’s laptop is not offered for replacement, which would make them a full member', async () => {
  const { bo, ask } = await loseLaptop(3, 'C');
  const guest = await o.newLaptop();
  const [, , , fresh] = o.office.laptops;
  o.office.arrange(`BC${fresh!.name.charAt(0)}${guest.name.charAt(0)}`);
  await o.call('joinByInvite', { link: (await o.call('createInvite', { room: true }, bo)).link, name: 'Ana' }, guest);
  await o.pass(15_000);
  expect(clusterOf(bo).members.filter(({ name }) => name === 'Ana')).toHaveLength(2);
  expect((await ask({})).lostLaptops?.map(({ member }) => member)).toEqual([o.ana.member.self]);
});
