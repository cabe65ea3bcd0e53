import { afterEach, expect, test } from 'vitest';
import { lanTiming } from '../../src/raft/types.ts';
import { appendText, localNotesOf, writeNote } from '../support/members/notes.ts';
import { step } from '../support/story.ts';
import {
  expectAllConnected,
  expectEverythingWorks,
  expectTextReplicates,
  shortLog,
} from './support/everything-works.ts';
import { joinNearby, Lan, type Laptop, leaderAmong, makeLeader } from './support/lan.ts';
import { commitOnAll, applyTopology, waitForRoute, topologies } from './support/topologies.ts';

let lan: Lan;
afterEach(() => lan.close());

type Five = [Laptop, Laptop, Laptop, Laptop, Laptop];

/** Starts five voters that are never demoted, and returns them with the leader first. */
async function fiveVoters(): Promise<Five> {
  lan = await Lan.open();
  const laptops = await lan.clusterWith({ votes: 'keep' }, 'Ana', 'Bo', 'Chen', 'Dora', 'Eva');
  const leader = await leaderAmong(laptops);
  return [leader, ...laptops.filter((laptop) => laptop !== leader)] as Five;
}

/** The shortest time without a heartbeat after which a follower campaigns. */
const lateHeartbeatMs = lanTiming.electionTimeoutMs - lanTiming.heartbeatMs;

/** Expects no election during `work`, except for those that a busy machine explains. */
async function expectStableLeader({ member }: Laptop, work: () => Promise<unknown>): Promise<void> {
  const term = async (): Promise<number> => (await member.now()).cluster!.term;
  const startMs = performance.now();
  const before = await term();
  await work();
  expect((await term()) - before).toBeLessThanOrEqual(lan.allowedMs(0, startMs) / lateHeartbeatMs);
}

async function expectCommitsSoon(laptops: readonly Laptop[], shape: keyof typeof topologies): Promise<void> {
  await applyTopology(laptops, topologies[shape]);
  const cutAtMs = performance.now();
  await commitOnAll(laptops);
  const tookMs = performance.now() - cutAtMs;
  console.log(`${shape}: each laptop had a commit after ${Math.round(tookMs)} ms`);
  expect(tookMs).toBeLessThan(lan.allowedMs(10_000, cutAtMs));
}

test('on Wi-Fi with client isolation, everything works through a wired member, and fails over to another', async () => {
  lan = await Lan.open();
  const options = { ...shortLog, votes: 'keep' } as const;
  const add = async (name: string, isWired = false): Promise<Laptop> => {
    const machine = await lan.network.addMachine();
    if (!isWired) await machine.isolate();
    return await lan.add(name, machine, options);
  };
  const [shelf, desk, ana, bo, chen] = await Promise.all([
    add('Shelf', true),
    add('Desk', true),
    add('Ana'),
    add('Bo'),
    add('Chen'),
  ]);
  await shelf.member.call('create', { clusterName: 'Hotel' });
  await joinNearby(shelf, ana, bo);
  await Promise.all([waitForRoute(ana, bo, shelf), waitForRoute(bo, ana, shelf)]);
  await makeLeader(bo);
  await expectEverythingWorks([shelf, ana, bo], { inviter: ana, newcomer: chen });

  await joinNearby(shelf, desk);
  await expectAllConnected([shelf, desk, ana, bo, chen]);
  // Sleeping closes no connections, so the others get no signal.
  await shelf.sleep();
  await Promise.all([waitForRoute(ana, bo, desk), waitForRoute(bo, chen, desk), waitForRoute(chen, ana, desk)]);
  await expectTextReplicates([ana, bo, chen], await writeNote(ana.member, 'Without Shelf'));
});

test('five members keep committing with one link cut and in a star topology, then return to direct connections', async () => {
  const laptops = await fiveVoters();
  const [leader, home, hub, ...others] = laptops;
  const old = await writeNote(leader.member, 'Old plan', 'outdated');

  await step('a laptop loses its link to the leader, but remains part of the group', async () => {
    await expectStableLeader(leader, () => expectCommitsSoon(laptops, 'one link cut'));
    await leader.member.call('notes.delete', { note: old });
    await expect.poll(() => localNotesOf(home.member)).toEqual([]);
    expect((await home.member.now()).cluster).toMatchObject({ lostMajority: null, writable: true });
  });

  await step('the network degrades to a star', async () => {
    await expectCommitsSoon([hub, leader, home, ...others], 'star');
    await expectStableLeader(hub, async () => {
      await Promise.all([home, ...others].map((laptop) => waitForRoute(leader, laptop, hub)));
      await commitOnAll(laptops);
    });
  });

  await step('the network heals, and relaying stops', async () => {
    await applyTopology(laptops, topologies.whole);
    const pairs = laptops.flatMap((laptop) => laptops.map((other) => [laptop, other] as const));
    await Promise.all(pairs.map(([laptop, other]) => waitForRoute(laptop, other, null)));
  });
});

test('in a chain topology, a laptop three hops from the leader shares its edits, and may not start a recovery', async () => {
  const [leader, second, third, fourth, fifth] = await fiveVoters();
  const note = await writeNote(leader.member, 'Minutes', 'Monday\n');
  await expect.poll(() => localNotesOf(fifth.member)).toEqual([['Minutes', 'Monday\n']]);
  await applyTopology([second, leader, third, fourth, fifth], topologies.chain);
  await Promise.all([
    waitForRoute(fifth, third, fourth),
    waitForRoute(fourth, leader, third),
    waitForRoute(second, third, leader),
  ]);
  // Any laptop may have won an election meanwhile.
  await makeLeader(leader);
  await fifth.member.until('it has no leader', ({ cluster }) => cluster?.leader === null);

  await fifth.member.call('notes.edit', { note, splices: [{ from: 0, to: 0, insert: 'Far away\n' }] });
  await expect.poll(() => localNotesOf(second.member)).toEqual([['Minutes', 'Far away\nMonday\n']]);
  await appendText(second.member, note, 'Tuesday\n');
  const shownText = async (): Promise<string> => (await fifth.member.call('notes.read', { note, local: true })).text;
  await expect.poll(shownText).toBe('Far away\nMonday\nTuesday\n');
  // At first, recovery is refused for a different reason: three of the five could elect a leader.
  const refusal = (): Promise<unknown> =>
    fifth.member.call('recover', { clusterName: "Ana's", lost: [] }).catch(String);
  await expect.poll(refusal).toContain('reaches the leader');
});
