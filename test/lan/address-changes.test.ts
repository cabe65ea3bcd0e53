import { afterEach, expect, test } from 'vitest';
import type { MemberStatus } from '../../src/api/contract.ts';
import { everyoneVotes } from '../support/members/harness.ts';
import { waitForDiscovery, Lan, type Laptop, leaderAmong, membersOf } from './support/lan.ts';

let lan: Lan;
afterEach(() => lan.close());

/** Expects that all members are connected again within 5 s. */
async function expectHealed(what: string, sinceMs: number, laptops: readonly Laptop[]): Promise<void> {
  await everyoneVotes(membersOf(laptops), laptops.length, 30_000);
  const tookMs = performance.now() - sinceMs;
  console.log(`${what}: healed after ${Math.round(tookMs)} ms`);
  expect(tookMs, what).toBeLessThan(lan.allowedMs(5_000, sinceMs));
}

/** Changes each laptop's address in turn. */
async function changeAddresses(laptops: readonly Laptop[], remark: string): Promise<void> {
  for (const moving of laptops) {
    const sinceMs = performance.now();
    const address = await moving.machine.changeAddress();
    await Promise.all(laptops.map((laptop) => learnsAddress(laptop, moving, address)));
    await expectHealed(`${moving.name} with a new address${remark}`, sinceMs, laptops);
  }
}

/** Resolves when `laptop` lists the new address of `other`. Addresses are replicated through the log. */
async function learnsAddress(laptop: Laptop, other: Laptop, address: string): Promise<void> {
  await laptop.member.until(
    `${other.name} is at ${address}`,
    ({ cluster }) => {
      const addresses = cluster?.members.find(({ member }) => member === other.id)?.addresses ?? [];
      return addresses.length > 0 && addresses.every((each) => each.startsWith(`/ip4/${address}/`));
    },
    30_000,
  );
}

test('a member whose address changes reconnects within 5 s, and all members learn the new address', async () => {
  lan = await Lan.open();
  await changeAddresses(await lan.cluster('Ana', 'Bo', 'Chen'), '');
});

test('a member whose address changes reconnects within 5 s, even if multicast is blocked', async () => {
  lan = await Lan.open();
  const laptops = await lan.cluster('Ana', 'Bo', 'Chen');
  for (const { machine } of laptops) await machine.dropMulticast();
  await changeAddresses(laptops, ', without multicast');
});

test('restarted members connect to their last known addresses if multicast is blocked', async () => {
  lan = await Lan.open();
  const laptops = await lan.cluster('Ana', 'Bo', 'Chen');
  for (const { machine } of laptops) await machine.dropMulticast();
  await Promise.all(laptops.map((laptop) => laptop.kill()));
  await Promise.all(laptops.map((laptop) => laptop.restart()));
  await expectHealed('a restart of all members without multicast', performance.now(), laptops);
});

test('a member reconnects within 5 s of its interface coming back, and discovers new laptops', async () => {
  lan = await Lan.open();
  const laptops = await lan.cluster('Ana', 'Bo', 'Chen');
  const moving = await leaderAmong(laptops);
  const others = laptops.filter((laptop) => laptop !== moving);
  await moving.machine.removeInterface();
  await Promise.all(
    others.map(({ member }) => member.until(`${moving.name} is disconnected`, hasLost(moving), 30_000)),
  );
  const sinceMs = performance.now();
  await moving.machine.restoreInterface();
  await expectHealed(`${moving.name} with its restored interface`, sinceMs, laptops);
  const dora = await lan.add('Dora');
  await Promise.all([
    waitForDiscovery(dora, 'the cluster', ({ clusters }) => clusters.some(({ laptops }) => laptops.length === 3)),
    waitForDiscovery(moving, 'the new laptop', ({ alone }) => alone.length === 1),
  ]);
});

function hasLost(laptop: Laptop): (status: MemberStatus) => boolean {
  return ({ cluster }) => cluster?.members.some(({ member, connected }) => member === laptop.id && !connected) === true;
}

test('members use a recreated interface with the same addresses within 5 s', async () => {
  lan = await Lan.open();
  const [ana, bo] = (await lan.addAll('Ana', 'Bo')) as [Laptop, Laptop];
  await Promise.all(
    [ana, bo].map((laptop) => waitForDiscovery(laptop, 'the other', ({ alone }) => alone.length === 1)),
  );
  await ana.machine.removeInterface();
  await ana.machine.restoreInterface();
  const sinceMs = performance.now();
  const chen = await lan.add('Chen');
  await waitForDiscovery(chen, 'both', ({ alone }) => alone.length === 2);
  await waitForDiscovery(ana, 'both', ({ alone }) => alone.length === 2);
  const tookMs = performance.now() - sinceMs;
  console.log(`Ana and a new laptop found each other ${Math.round(tookMs)} ms after her interface was recreated`);
  expect(tookMs).toBeLessThan(lan.allowedMs(5_000, sinceMs));
});

test('a member with two interfaces discovers the laptops on both networks, and they discover it', async () => {
  lan = await Lan.open();
  const [ana, bo, chen] = await Promise.all([
    lan.addTo(['office', 'cellar'], 'Ana'),
    lan.addTo(['office'], 'Bo'),
    lan.addTo(['cellar'], 'Chen'),
  ]);
  await Promise.all([
    waitForDiscovery(ana, 'both', ({ alone }) => alone.length === 2),
    waitForDiscovery(bo, 'Ana', ({ alone }) => alone.length === 1),
    waitForDiscovery(chen, 'Ana', ({ alone }) => alone.length === 1),
  ]);
});

test('laptops find each other on their common LAN even if the system routes multicast to a VPN', async () => {
  lan = await Lan.open();
  const [ana, bo] = await Promise.all([
    lan.addTo(["Ana's VPN", 'office'], 'Ana'),
    lan.addTo(["Bo's VPN", 'office'], 'Bo'),
  ]);
  await Promise.all(
    [ana, bo].map((laptop) => waitForDiscovery(laptop, 'the other', ({ alone }) => alone.length === 1)),
  );
});
