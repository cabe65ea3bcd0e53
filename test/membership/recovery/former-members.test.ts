import { afterEach, expect, it } from 'vitest';
import { everyoneVotes, idOf, Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { localNotesOf, notesOf, writeNote } from '../../support/members/notes.ts';
import { waitForStoredCommits } from '../../support/members/stored-commits.ts';
import { VirtualLaptops } from '../../support/members/virtual-laptops.ts';

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
afterEach(() => Promise.all([laptops.close(), realLaptops.close()]));

/** Stops the others, has Ana recover the group alone, and restarts the others. */
async function recoverWithout(
  room: Laptops,
  ana: MemberProcess,
  others: readonly MemberProcess[],
): Promise<MemberProcess[]> {
  await Promise.all(others.map((other) => other.end('SIGKILL')));
  const { cluster } = await ana.until(
    'the majority is lost',
    (status) => (status.cluster?.lostMajority ?? null) !== null,
  );
  await ana.call('recover', { clusterName: cluster!.name, lost: [] });
  await ana.until('the recovery is in the log', (status) => (status.cluster?.recovery ?? null) !== null);
  await writeNote(ana, 'Exam', 'answers');
  return await Promise.all(others.map((other) => room.restart(other)));
}

async function rejoin(member: MemberProcess): Promise<void> {
  const { cluster } = await member.until(
    'it hears of the recovery',
    (status) => status.cluster?.elsewhere.length === 1,
  );
  await member.call('rejoin', { epoch: cluster!.elsewhere[0]!.epoch });
}

const untilStep = (member: MemberProcess, type: string) =>
  member.until(`the step ${type}`, ({ phase }) => phase.type === 'rejoining' && phase.step.type === type);

const untilAsked = async (member: MemberProcess) =>
  (await member.until('a laptop asks', ({ joinRequests }) => joinRequests.length === 1)).joinRequests[0]!;

const untilBack = (member: MemberProcess) =>
  member.until('it is back', ({ phase, cluster }) => phase.type === 'member' && (cluster?.recovery ?? null) !== null);

it('two laptops that have each continued alone find each other again without mDNS', async () => {
  let pair = await realLaptops.cluster('Ana', 'Bo');
  await pair[1]!.end('SIGKILL');
  for (const [index, last] of pair.entries()) {
    const alone = index === 0 ? last : await realLaptops.restart(last);
    await recoverWithout(realLaptops, alone, []);
    await alone.end('SIGTERM');
  }

  pair = await Promise.all(pair.map((member) => realLaptops.restart(member)));

  for (const member of pair)
    await member.until('it hears of the other side', ({ cluster }) => cluster?.elsewhere.length === 1);
});

it('after a recovery, a guest needs approval or a new invite to rejoin, and everyone sees who came back', async () => {
  const [ana] = (await realLaptops.cluster('Ana')) as [MemberProcess];
  const guests = await Promise.all(['Bo', 'Chen'].map((name) => realLaptops.start({ name })));
  const old = await ana.call('createInvite', { room: true, guestsVote: true });
  await Promise.all(guests.map((guest) => guest.call('joinByInvite', { link: old.link })));
  await everyoneVotes([ana, ...guests]);
  await Promise.all(guests.map(waitForStoredCommits));
  const [bo, chen] = (await recoverWithout(realLaptops, ana, guests)) as [MemberProcess, MemberProcess];
  expect((await ana.now()).cluster?.recovery?.former).toMatchObject([{ needsApproval: true }, { needsApproval: true }]);

  await rejoin(bo);
  const { member, code } = await untilAsked(ana);
  await bo.until(
    'it shows the digits',
    ({ phase }) => 'step' in phase && 'code' in phase.step && phase.step.code === code,
  );
  expect((await ana.now()).cluster?.members).toHaveLength(1);
  await ana.call('approve', { members: [member], codes: { [member]: code } });
  await untilBack(bo);
  expect(await notesOf(bo)).toEqual([['Exam', 'answers']]);

  await chen.until('it hears of the recovery', ({ cluster }) => cluster?.elsewhere.length === 1);
  await expect(chen.call('joinByInvite', { link: old.link })).rejects.toMatchObject({ code: 'invite-used' });
  const { link } = await ana.call('createInvite', {});
  expect(await chen.call('readInvite', { link })).toMatchObject({ standing: 'same', rejoins: true });
  await chen.call('joinByInvite', { link });
  await untilBack(chen);
  expect(await notesOf(chen)).toEqual([['Exam', 'answers']]);
  for (const each of [ana, bo]) {
    await each.until('Chen is listed', ({ cluster }) => cluster?.recovery?.returned.at(-1)?.name === 'Chen');
    expect(each.notices).toContainEqual({ type: 'came-back', member: idOf(chen), memberName: 'Chen' });
  }
});

it('blocked laptops need approval to rejoin, and keep their old notes if they are refused', async () => {
  const [ana, ...others] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [MemberProcess, ...MemberProcess[]];
  await writeNote(ana, 'Camp', 'tent');
  for (const other of others) await notesOf(other);
  await laptops.pass(3_000); // a member stores its commit index a moment after the commit
  const [bo] = (await recoverWithout(laptops, ana, others.slice(0, 2))) as [MemberProcess];
  await Promise.all(others.map((other) => ana.call('remove', { members: [idOf(other)] })));
  expect((await ana.now()).cluster?.recovery?.former).toEqual([]);

  await rejoin(bo);
  await ana.call('refuse', { member: (await untilAsked(ana)).member });
  await untilStep(bo, 'refused');
  await bo.call('cancelRejoin', {});
  expect(await localNotesOf(bo)).toEqual([['Camp', 'tent']]);
  expect((await ana.now()).cluster?.members).toHaveLength(1);
});
