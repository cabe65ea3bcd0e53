import { afterEach, expect, test } from 'vitest';
import type { MemberStatus } from '../../src/api/contract.ts';
import { requestJoinAt, everyoneVotes } from '../support/members/harness.ts';
import { notesOf, writeNote } from '../support/members/notes.ts';
import {
  waitForDiscovery,
  joinNearby,
  Lan,
  type Laptop,
  membersOf,
  requestJoinNearby,
  waitForJoinRequests,
} from './support/lan.ts';

let lan: Lan;
afterEach(() => lan.close());

const memberIdsAt = (laptop: Laptop): string[] =>
  (laptop.member.status.cluster?.members ?? []).map(({ member }) => member).sort();

test('a laptop without multicast joins by address, and only with the six digits on its screen', async () => {
  lan = await Lan.open();
  const [ana, bo] = (await lan.cluster('Ana', 'Bo')) as [Laptop, Laptop];
  const machine = await lan.network.addMachine();
  await machine.dropMulticast();
  const chen = await lan.add('Chen', machine);
  await requestJoinAt(bo.member, chen.member);
  const { phase } = await chen.member.until('the digits are shown', (status) => codeOf(status) !== null);
  const code = codeOf({ phase });
  const wrong = code === '000000' ? '111111' : '000000';
  await expect(bo.member.call('approve', { members: [chen.id], codes: { [chen.id]: wrong } })).rejects.toMatchObject({
    code: 'wrong-code',
  });
  await bo.member.call('approve', { members: [chen.id], codes: { [chen.id]: code ?? '' } });
  await everyoneVotes(membersOf([ana, bo, chen]), 3, 30_000);
  await writeNote(chen.member, 'From Chen', 'hello');
  expect(await notesOf(ana.member)).toEqual([['From Chen', 'hello']]);
});

const codeOf = ({ phase }: Pick<MemberStatus, 'phase'>): string | null => (phase.type === 'asking' ? phase.code : null);

test('two clusters on one LAN stay separate, and a new laptop joins the cluster that it selected', async () => {
  lan = await Lan.open();
  const [first, second] = await Promise.all([lan.cluster('Ana', 'Bo'), lan.cluster('Chen', 'Dora')]);
  const all = [...first, ...second];
  await Promise.all(
    all.map((laptop) => waitForDiscovery(laptop, 'both clusters', ({ clusters }) => clusters.length === 2)),
  );
  const eva = await lan.add('Eva');
  await waitForDiscovery(eva, 'both clusters', ({ clusters }) => clusters.length === 2);
  const [, selected] = second as [Laptop, Laptop];
  await requestJoinNearby(selected, eva);
  const approver = second.find(({ member }) => member.status.joinRequests.length > 0) ?? selected;
  await waitForJoinRequests(approver, eva);
  await approver.member.call('approve', { members: [eva.id] });
  await everyoneVotes(membersOf([...second, eva]), 3, 30_000);
  // After a restart, members connect only to their own cluster.
  await Promise.all([...all, eva].map((laptop) => laptop.kill()));
  await Promise.all([...all, eva].map((laptop) => laptop.restart()));
  await Promise.all([
    everyoneVotes(membersOf(first), 2, 30_000),
    everyoneVotes(membersOf([...second, eva]), 3, 30_000),
  ]);
  const ids = (laptops: readonly Laptop[]): string[] => laptops.map(({ id }) => id).sort();
  for (const laptop of first) expect(memberIdsAt(laptop)).toEqual(ids(first));
  for (const laptop of [...second, eva]) expect(memberIdsAt(laptop)).toEqual(ids([...second, eva]));
});

test('nine laptops form a cluster in which all of them vote', async () => {
  lan = await Lan.open();
  const names = ['Ana', 'Bo', 'Chen', 'Dora', 'Eva', 'Finn', 'Gus', 'Hana', 'Ida'];
  const [ana, ...others] = (await lan.addAll(...names)) as [Laptop, ...Laptop[]];
  await ana.member.call('create', { clusterName: 'All nine' });
  const sinceMs = performance.now();
  await joinNearby(ana, ...others);
  await everyoneVotes(membersOf(lan.laptops), 9, 60_000);
  console.log(`eight laptops joined and vote after ${Math.round(performance.now() - sinceMs)} ms`);
  await writeNote(others[7]!.member, 'From the ninth', 'hello');
  expect(await notesOf(ana.member)).toEqual([['From the ninth', 'hello']]);
});

test('a member with two interfaces bridges two networks, so that members on both share their notes', async () => {
  lan = await Lan.open();
  const [ana, bo, chen] = await Promise.all([
    lan.addTo(['office', 'cellar'], 'Ana'),
    lan.addTo(['office'], 'Bo'),
    lan.addTo(['cellar'], 'Chen'),
  ]);
  await ana.member.call('create', { clusterName: 'Two floors' });
  await joinNearby(ana, bo, chen);
  await Promise.all(
    [ana, bo, chen].map(({ member }) =>
      member.until('all vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 3),
    ),
  );
  await writeNote(bo.member, 'From the office', 'hello');
  expect(await notesOf(chen.member)).toEqual([['From the office', 'hello']]);
});
