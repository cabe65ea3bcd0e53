import { readFile } from 'node:fs/promises';
import { afterEach, expect, test, vi } from 'vitest';
import { everyoneVotes } from '../support/members/harness.ts';
import { Clients } from './support/clients.ts';
import { joinNearby, Lan, type Laptop, leaderAmong, membersOf } from './support/lan.ts';

let lan: Lan;
afterEach(() => lan.close());

/** Retries, because a transfer is abandoned after one election timeout, which is too short on a busy machine. */
const transferLeadership = (successor: Laptop, requester: Laptop): Promise<unknown> =>
  vi.waitFor(() => requester.member.call('handOver', { to: successor.id }), { timeout: 60_000 });

const allExcept = (one: Laptop, laptops: readonly Laptop[]): Laptop[] => laptops.filter((laptop) => laptop !== one);

/** Returns the endpoints of each established TCP connection in the laptop's network namespace. */
async function connectionsOf({ member }: Laptop): Promise<string[]> {
  const established = '01';
  const table = await readFile(`/proc/${member.child.pid}/net/tcp`, 'utf8');
  const rows = table.split('\n').map((line) => line.trim().split(/\s+/));
  return rows.filter((row) => row[3] === established).map(([, local, remote]) => `${local} ${remote}`);
}

test('a leader that sleeps through an election votes and commits within 5 s of waking, and no line is lost', async () => {
  lan = await Lan.open();
  const laptops = await lan.cluster('Ana', 'Bo', 'Chen');
  const clients = await Clients.start(laptops);
  await clients.commitMore(5);
  for (let round = 0; round < 2; round += 1) {
    const sleeper = await leaderAmong(laptops);
    const awake = allExcept(sleeper, laptops);
    await sleeper.sleep();
    await clients.commitMore(10, awake);
    // The others have closed their streams to the sleeper by then.
    await Promise.all(
      awake.map(({ member }) =>
        member.until('the sleeper is disconnected', ({ cluster }) =>
          Boolean(cluster?.members.some((line) => line.member === sleeper.id && !line.connected)),
        ),
      ),
    );
    await sleeper.wake();
    const sinceMs = performance.now();
    await clients.commitMore(1, [sleeper]);
    await everyoneVotes(membersOf(laptops), laptops.length, 30_000);
    const tookMs = performance.now() - sinceMs;
    console.log(`${sleeper.name}, the old leader, votes and writes ${Math.round(tookMs)} ms after it woke`);
    expect(tookMs).toBeLessThan(lan.allowedMs(5_000, sinceMs));
  }
  expect(await clients.stop(laptops)).toEqual([]);
});

test('a laptop that wakes after an announced sleep replaces its connections, and writes again', async () => {
  lan = await Lan.open();
  const laptops = await lan.cluster('Ana', 'Bo', 'Chen');
  const clients = await Clients.start(laptops);
  const sleeper = laptops[1]!;
  const before = await connectionsOf(sleeper);
  expect(before.length).toBeGreaterThanOrEqual(2);
  await sleeper.member.call('sleep', {});
  await sleeper.sleep();
  await clients.commitMore(5, allExcept(sleeper, laptops));
  await sleeper.wake();
  await sleeper.member.call('wake', {});
  await clients.commitMore(5, [sleeper]);
  await everyoneVotes(membersOf(laptops), laptops.length, 30_000);
  const after = await connectionsOf(sleeper);
  expect(after.filter((connection) => before.includes(connection))).toEqual([]);
  expect(await clients.stop(laptops)).toEqual([]);
});

test('members that crash one after the other lose no line', async () => {
  lan = await Lan.open();
  const laptops = await lan.cluster('Ana', 'Bo', 'Chen');
  const clients = await Clients.start(laptops);
  for (const laptop of laptops) {
    await clients.commitMore(2);
    await laptop.kill();
    await clients.commitMore(3, allExcept(laptop, laptops));
    await laptop.restart();
  }
  await clients.commitMore(3);
  expect(await clients.stop(laptops)).toEqual([]);
});

test('a member accepts a leader that joined while the member was disconnected', async () => {
  lan = await Lan.open();
  const laptops = await lan.cluster('Ana', 'Bo', 'Chen');
  const first = await leaderAmong(laptops);
  const [away, other] = allExcept(first, laptops) as [Laptop, Laptop];
  await away.machine.disconnect();
  const dora = await lan.add('Dora');
  await joinNearby(first, dora);
  await Promise.all(
    [first, other, dora].map(({ member }) =>
      member.until(
        'Dora votes',
        ({ cluster }) =>
          Boolean(cluster?.members.some((line) => line.member === dora.id && line.vote && line.connected)),
        30_000,
      ),
    ),
  );
  await transferLeadership(dora, other);
  await away.machine.reconnect();
  const sinceMs = performance.now();
  await everyoneVotes(membersOf([...laptops, dora]), 4, 60_000);
  // A busy machine may have caused another election.
  await transferLeadership(dora, other);
  await away.member.until('Dora leads', ({ cluster }) => cluster?.leader === dora.id);
  console.log(`${away.name} follows an unknown leader after ${Math.round(performance.now() - sinceMs)} ms`);
});
