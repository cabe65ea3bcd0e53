import { setTimeout as delay } from 'node:timers/promises';
import { afterEach, expect, it } from 'vitest';
import type { MembershipStatus } from '../../src/network/types.ts';
import { asLogIndex } from '../../src/raft/types.ts';
import { filesOf } from '../support/members/data-files.ts';
import { addressOf, idOf, joinAt, Laptops, leaderOf, type MemberProcess } from '../support/members/harness.ts';
import { helloIntervalMs, HostileMember } from '../support/members/hostile-member.ts';
import { appendText, notesOf, readText, writeNote } from '../support/members/notes.ts';
import { VirtualLaptops } from '../support/members/virtual-laptops.ts';

type Three = [MemberProcess, MemberProcess, MemberProcess];

const laptops = new VirtualLaptops();
const realLaptops = new Laptops();
let hostile: HostileMember | null = null;
afterEach(async () => {
  await hostile?.stop();
  hostile = null;
  await Promise.all([laptops.close(), realLaptops.close()]);
});

it('a removed member is told who removed it, and the others continue', async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Chen');
  const [ana, bo, chen] = members as [MemberProcess, MemberProcess, MemberProcess];
  await ana.call('remove', { members: [chen.status.self.member] });
  const { phase } = await chen.until('it is removed', (status) => status.phase.type === 'removed');
  expect(phase).toMatchObject({ clusterName: 'Field team', by: 'Ana' });
  await bo.until('two are left', ({ cluster }) => cluster?.members.length === 2);
  await bo.call('registers.set', { name: 'x', value: 'aGk=' });
  await expect(chen.call('registers.get', { name: 'x' })).rejects.toMatchObject({ code: 'not-a-member' });
});

it('a member that was removed while it was away is told when it returns', async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Chen');
  const [ana, , chen] = members as [MemberProcess, MemberProcess, MemberProcess];
  await chen.end('SIGKILL');
  await ana.call('remove', { members: [chen.status.self.member] });
  const back = await laptops.restart(chen);
  await back.until('it is removed', ({ phase }) => phase.type === 'removed');
});

it('a returning member learns of its removal even if the others no longer have the log entry', async () => {
  const options = { snapshotEntries: 10, trailingEntries: 1 };
  const members = await laptops.clusterOf(['Ana', 'Bo', 'Chen'].map((name) => ({ name, ...options })));
  const [ana, bo, chen] = members as [MemberProcess, MemberProcess, MemberProcess];
  await chen.end('SIGKILL');
  await ana.call('remove', { members: [idOf(chen)] });
  for (let title = 0; title < 30; title += 1) await ana.call('notes.create', { title: String(title) });
  await Promise.all([ana.end('SIGTERM'), bo.end('SIGTERM')]);
  const others = await Promise.all([laptops.restart(ana), laptops.restart(bo)]);
  await leaderOf(others);
  const back = await laptops.restart(chen);
  await back.until('it is removed', ({ phase }) => phase.type === 'removed');
});

it('a member that was just admitted learns of its removal', async () => {
  const members = await realLaptops.cluster('Ana', 'Bo', 'Chen');
  const [ana, bo, chen] = members as [MemberProcess, MemberProcess, MemberProcess];
  for (let round = 0; round < 5; round += 1) {
    const via = [ana, bo][round % 2]!;
    await via.call('remove', { members: [idOf(chen)] });
    await chen.until(`it is removed in round ${round}`, ({ phase }) => phase.type === 'removed');
    await joinAt(via, chen);
    await delay((round % 4) * 15);
  }
});

it('a member can remove the leader', async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Chen');
  const leader = await leaderOf(members);
  const [other, third] = members.filter((member) => member !== leader) as [MemberProcess, MemberProcess];
  await other.call('remove', { members: [leader.status.self.member] });
  await leader.until('it is removed', ({ phase }) => phase.type === 'removed');
  await third.call('registers.set', { name: 'x', value: 'aGk=' });
  expect((await third.now()).cluster?.members).toHaveLength(2);
});

it('a removed laptop keeps the text of its pending edits', async () => {
  const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as Three;
  const note = await writeNote(ana, 'Camp', 'shared; ');
  await notesOf(chen);
  await ana.end('SIGKILL');
  await bo.end('SIGKILL');
  await chen.call('notes.edit', { note, splices: [{ from: 8, to: 8, insert: 'never sent' }] });
  await chen.end('SIGKILL');
  const others = [await laptops.restart(ana), await laptops.restart(bo)];
  await leaderOf(others);
  await others[0]!.call('remove', { members: [idOf(chen)] });
  const removed = await laptops.restart(chen);
  await removed.until(
    'it is removed and shows the text',
    ({ phase, foundTexts }) => phase.type === 'removed' && foundTexts === 1,
  );
  expect((await removed.call('found.list', {})).texts).toMatchObject([
    { title: 'Camp', excerpt: 'shared; never sent' },
  ]);
  const [text] = (await removed.call('found.list', {})).texts;
  await expect(removed.call('found.add', { id: text!.id })).rejects.toMatchObject({ code: 'not-a-member' });
  await removed.call('found.discard', { id: text!.id });
  expect((await removed.call('status', {})).foundTexts).toBe(0);
});

it('a removed member receives no notes and changes no terms, even if it declared itself a member before', async () => {
  const { honest, mallory } = await withHostileMember();
  const [ana, bo] = honest as [MemberProcess, MemberProcess];
  const known = { member: mallory.self, name: 'Mallory', addresses: [] };
  const far = asLogIndex(2 ** 48 - 2);
  for (const member of honest) {
    mallory.say(member, { type: 'membership', configurationIndex: far, members: [known] });
  }
  await ana.call('remove', { members: [mallory.self] });
  for (const member of honest) await member.until('Mallory is removed', ({ cluster }) => cluster?.members.length === 3);
  await ana.call('notes.create', { title: 'Secret after the removal' });
  const { cluster } = await ana.now();
  for (const member of honest) {
    mallory.say(member, { type: 'snapshot-wanted', request: 77, atLeast: asLogIndex(cluster?.appliedIndex ?? 0) });
    mallory.raft(member, { type: 'append-accepted', matchIndex: asLogIndex(0), round: 0 }, 50_000);
  }
  // Nothing more can arrive on a closed stream, and the next commit is ordered after every earlier message.
  for (const member of honest) await expect.poll(() => mallory.isConnected(member)).toBe(false);
  await everyoneCommits(honest);
  expect(mallory.snapshotBytes).toBe(0);
  expect(JSON.stringify(mallory.heard.map(contentOf))).not.toContain('Secret');
  expect((await bo.now()).cluster?.term).toBeLessThan(50_000);
  for (const member of honest) {
    expect(await hello(mallory, member)).toMatchObject({ type: 'removed' });
    expect(await mallory.peer.openRaft(addressOf(member))).toBeNull();
  }
});

it('a single member cannot convince others that they were removed', async () => {
  const { honest, mallory } = await withHostileMember();
  const removed = { type: 'removed', by: 'Ana', atMs: 0, index: asLogIndex(2 ** 47) } as const;
  for (const member of honest) {
    for (let time = 0; time < 3; time += 1) await hello(mallory, member, removed);
  }
  await everyoneCommits(honest);
  expect(await Promise.all(honest.map(typeOf))).toEqual(['member', 'member', 'member']);
});

it('a member that leaves keeps its files, and can join again', async () => {
  const members = await laptops.cluster('Ana', 'Bo', 'Chen');
  const [ana, bo] = members as [MemberProcess, MemberProcess];
  const { note } = await ana.call('notes.create', { title: 'Field trip' });
  const { keptIn } = await ana.call('leave', {});
  expect(await filesOf(ana).list(`${keptIn}/log`)).toContain('00000001.log');
  await ana.until('it is alone', ({ phase }) => phase.type === 'alone');
  await bo.until('two are left', ({ cluster }) => cluster?.members.length === 2);
  await joinAt(bo, ana);
  await ana.until('it votes again', ({ cluster }) => cluster?.members.some(({ self, vote }) => self && vote) === true);
  await appendText(ana, note, 'Back again.');
  expect(await readText(bo, note)).toBe('Back again.');
});

it('leaving without a majority requires force', async () => {
  const [ana, bo, chen] = (await laptops.cluster('Ana', 'Bo', 'Chen')) as [MemberProcess, MemberProcess, MemberProcess];
  await Promise.all([bo.end('SIGKILL'), chen.end('SIGKILL')]);
  await ana.until('nobody leads', ({ cluster }) => cluster?.leader === null);
  await expect(ana.call('leave', { timeoutMs: 500 })).rejects.toMatchObject({ code: 'no-majority' });
  expect(ana.status.phase.type).toBe('member');
  await ana.call('leave', { timeoutMs: 500, force: true });
  expect((await ana.call('status', {})).phase.type).toBe('alone');
});

it('the last member can leave, and then create another cluster', async () => {
  const [ana] = (await laptops.cluster('Ana')) as [MemberProcess];
  await ana.call('leave', {});
  expect((await ana.call('status', {})).phase.type).toBe('alone');
  await ana.call('create', { clusterName: 'Another' });
  expect((await ana.call('status', {})).cluster?.name).toBe('Another');
});

it('if the leader of a two-member cluster leaves, the other member leads alone', async () => {
  const [ana, bo] = (await laptops.cluster('Ana', 'Bo')) as [MemberProcess, MemberProcess];
  const leader = await leaderOf([ana, bo]);
  const other = leader === ana ? bo : ana;
  await leader.call('leave', {});
  await other.until('it leads alone', ({ cluster }) => cluster?.role === 'leader' && cluster.members.length === 1);
  await other.call('registers.set', { name: 'x', value: 'aGk=' });
});

/** Resolves when each member has committed a command, which it can only do as a member with a leader. */
async function everyoneCommits(members: readonly MemberProcess[]): Promise<void> {
  for (const member of members) await member.call('registers.set', { name: 'x', value: 'aGk=' });
}

/** Creates a cluster of four and replaces the last member with a hostile one. */
async function withHostileMember(): Promise<{ honest: MemberProcess[]; mallory: HostileMember }> {
  const members = await realLaptops.cluster('Ana', 'Bo', 'Chen', 'Mallory');
  const honest = members.slice(0, 3);
  hostile = await HostileMember.takeOver(members[3]!, honest);
  await leaderOf(honest);
  return { honest, mallory: hostile };
}

/** Returns `mallory`'s membership status according to `to`. Retries, because a busy machine may answer too late. */
async function hello(
  mallory: HostileMember,
  to: MemberProcess,
  membership?: MembershipStatus,
): Promise<MembershipStatus> {
  for (;;) {
    const answer = await mallory.peer.hello(addressOf(to), [], membership).catch(() => null);
    if (answer !== null) return answer.membership;
    await delay(helloIntervalMs);
  }
}

const typeOf = async (member: MemberProcess): Promise<string> => (await member.now()).phase.type;

/** Returns the content of a frame as text. */
function contentOf({ frame }: HostileMember['heard'][number]): unknown {
  if (frame.type !== 'raft' || frame.message.type !== 'append-request') return frame;
  return frame.message.entries.map((entry) =>
    entry.kind === 'command' ? Buffer.from(entry.payload).toString('latin1') : entry.kind,
  );
}
