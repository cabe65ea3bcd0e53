import { afterEach, expect, test } from 'vitest';
import type { MemberStatus } from '../../src/api/contract.ts';
import { requestJoinAt, CallError, everyoneVotes } from '../support/members/harness.ts';
import { Clients } from './support/clients.ts';
import { Lan, type Laptop, leaderAmong, membersOf, waitForJoinRequests } from './support/lan.ts';

let lan: Lan;
afterEach(() => lan.close());

/** Returns `done`, or the error code. */
async function outcomeOf(call: Promise<unknown>): Promise<string> {
  try {
    await call;
    return 'done';
  } catch (error) {
    if (!(error instanceof CallError)) throw error;
    return error.code;
  }
}

const idsOf = ({ cluster }: MemberStatus): string[] => (cluster?.members ?? []).map(({ member }) => member).sort();

/**
 * Waits until all members are connected, vote, follow one leader and list the same members. Returns the IDs of the
 * members.
 */
async function agreedMembers(laptops: readonly Laptop[]): Promise<readonly string[]> {
  const [any] = laptops as [Laptop];
  // After a linearizable read, the member has applied all earlier changes of the membership.
  await any.member.call('notes.list', { linearizable: true, timeoutMs: 20_000 });
  const ids = idsOf(await any.member.now());
  const inCluster = laptops.filter(({ id }) => ids.includes(id));
  await everyoneVotes(membersOf(inCluster), ids.length, 30_000);
  const followOne = (): boolean => {
    const leaders = new Set(inCluster.map(({ member }) => member.status.cluster?.leader ?? null));
    return leaders.size === 1 && !leaders.has(null);
  };
  await Promise.any(inCluster.map(({ member }) => member.until('all follow one leader', followOne)));
  for (const { member } of inCluster) expect(idsOf(await member.now())).toEqual(ids);
  return ids;
}

test('after a partition during a join, all members agree on whether the laptop joined, and it can join either way', async () => {
  lan = await Lan.open();
  const laptops = await lan.cluster('Ana', 'Bo', 'Chen');
  const dora = await lan.add('Dora');
  const first = await leaderAmong(laptops);
  await requestJoinAt(first.member, dora.member);
  // The old leader has lost its majority, but does not know that yet.
  await lan.network.split([first.machine, dora.machine]);
  const approved = await outcomeOf(first.member.call('approve', { members: [dora.id], timeoutMs: 3_000 }));
  expect(['timeout', 'no-majority']).toContain(approved);
  const rest = laptops.filter((laptop) => laptop !== first);
  await leaderAmong(rest);
  await lan.network.rejoin();
  const ids = await agreedMembers(laptops);
  console.log(
    `partition during a join: approve ${approved}, ${ids.length} members, Dora: ${dora.member.status.phase.type}`,
  );
  if (ids.includes(dora.id)) {
    await dora.member.until('Dora is a member', ({ phase }) => phase.type === 'member');
    return;
  }
  expect(['asking', 'join-failed']).toContain(dora.member.status.phase.type);
  if (dora.member.status.phase.type !== 'asking') await requestJoinAt(first.member, dora.member);
  await waitForJoinRequests(first, dora);
  await first.member.call('approve', { members: [dora.id] });
  expect(await agreedMembers([...laptops, dora])).toContain(dora.id);
});

test('after a partition during a removal, all members agree whether the laptop was removed', async () => {
  lan = await Lan.open();
  const laptops = await lan.cluster('Ana', 'Bo', 'Chen');
  const first = await leaderAmong(laptops);
  const [second, third] = laptops.filter((laptop) => laptop !== first) as [Laptop, Laptop];
  await lan.network.split([first.machine]);
  const removed = await outcomeOf(first.member.call('remove', { members: [third.id], timeoutMs: 3_000 }));
  expect(['timeout', 'no-majority']).toContain(removed);
  await second.member.until(
    'another member leads',
    ({ cluster }) => ![null, first.id].includes(cluster?.leader ?? null),
  );
  // The removal was not committed, so the majority continues with all three members.
  expect(await outcomeOf(third.member.call('notes.create', { title: 'Still here' }))).toBe('done');
  await lan.network.rejoin();
  const ids = await agreedMembers([second, third, first]);
  console.log(
    `partition during a removal: remove ${removed}, ${ids.length} members, third: ${third.member.status.phase.type}`,
  );
  if (ids.includes(third.id)) {
    expect(third.member.status.phase.type).toBe('member');
    await second.member.call('remove', { members: [third.id] });
  }
  await third.member.until('the third knows of its removal', ({ phase }) => phase.type === 'removed');
  expect(await agreedMembers([first, second])).toEqual([first.id, second.id].sort());
});

test('a laptop that was removed while offline finds out when it reconnects', async () => {
  lan = await Lan.open();
  const laptops = await lan.cluster('Ana', 'Bo', 'Chen');
  const first = await leaderAmong(laptops);
  const [second, third] = laptops.filter((laptop) => laptop !== first) as [Laptop, Laptop];
  await third.machine.disconnect();
  await second.member.call('remove', { members: [third.id] });
  await third.machine.reconnect();
  const sinceMs = performance.now();
  await third.member.until('the third knows of its removal', ({ phase }) => phase.type === 'removed', 15_000);
  console.log(`the laptop knew of its removal after ${Math.round(performance.now() - sinceMs)} ms`);
  expect(await agreedMembers([first, second])).toEqual([first.id, second.id].sort());
});

test('after a partition during a leadership transfer, the cluster has one leader, and no line is lost', async () => {
  lan = await Lan.open();
  const laptops = await lan.cluster('Ana', 'Bo', 'Chen');
  const clients = await Clients.start(laptops);
  for (const cut of ['the successor', 'the leader'] as const) {
    await clients.commitMore(3);
    const first = await leaderAmong(laptops);
    const [requester, successor] = laptops.filter((laptop) => laptop !== first) as [Laptop, Laptop];
    const transfer = outcomeOf(requester.member.call('handOver', { to: successor.id, timeoutMs: 5_000 }));
    await lan.network.split([(cut === 'the leader' ? first : successor).machine]);
    const outcome = await transfer;
    await lan.network.rejoin();
    await agreedMembers(laptops);
    console.log(
      `transfer without ${cut}: ${outcome}, then the ${(await leaderAmong(laptops)) === first ? 'old' : 'new'} leader leads`,
    );
  }
  await clients.commitMore(3);
  expect(await clients.stop(laptops)).toEqual([]);
});
