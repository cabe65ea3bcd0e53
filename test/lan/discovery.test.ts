import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { waitForDiscovery, joinNearby, Lan, type Laptop } from './support/lan.ts';
import type { Machine } from './support/virtual-network.ts';

let lan: Lan;
afterEach(() => lan.close());

test('five members find each other within 3 s of starting', async () => {
  lan = await Lan.open();
  const laptops = await lan.addAll('Ana', 'Bo', 'Chen', 'Dora', 'Eva');
  const runningMs = performance.now();
  await Promise.all(laptops.map((laptop) => waitForDiscovery(laptop, 'all others', ({ alone }) => alone.length === 4)));
  const tookMs = performance.now() - runningMs;
  console.log(`five members found each other in ${Math.round(tookMs)} ms`);
  expect(tookMs).toBeLessThan(lan.allowedMs(3_000, runningMs));
});

test('a laptop with many addresses announces 16 in one packet, lists itself as a known answer in each query, and says goodbye', async () => {
  lan = await Lan.open();
  const machine = await lan.network.addMachine();
  const observer = await lan.network.addMachine();
  for (let count = 1; count <= 20; count += 1) {
    await machine.run(
      'ip',
      'address',
      'add',
      `fd77:1111:2222:3333:4444:5555:6666:${7000 + count}/64`,
      'dev',
      'eth0',
      'nodad',
    );
  }
  const { packets, nextPacket } = await mdnsHeardOn(observer);
  const ana = await lan.add('Ana', machine);
  while (packets.every(isQuery) || !packets.some(isQuery)) await nextPacket();
  for (const packet of packets) {
    expect(packet.length).toBeLessThanOrEqual(1_400);
    expect(packet.includes(ana.id.slice(-8))).toBe(true);
    expect(packet.toString('latin1').split('dnsaddr=')).toHaveLength(isQuery(packet) ? 1 : 17);
  }
  await ana.member.end('SIGTERM');
  // The first record's name is followed by its type, class and TTL.
  const ttlOf = (packet: Buffer): number => packet.readUInt32BE(packet.indexOf('local\0') + 10);
  await expect.poll(() => packets.filter((packet) => !isQuery(packet)).map(ttlOf)).toContain(0);
});

test('mDNS carries no text that a person has typed, even while a laptop is inviting', async () => {
  lan = await Lan.open();
  const { packets, nextPacket } = await mdnsHeardOn(await lan.network.addMachine());
  const [ana, bo] = (await lan.cluster('MarkerAna', 'MarkerBo')) as [Laptop, Laptop];
  await ana.member.call('setLabel', { label: 'MarkerLabel' });
  await ana.member.call('showNames', {});
  const heardBefore = packets.length;
  await bo.kill();
  await bo.restart();
  const hasAnswered = ({ id }: Laptop): boolean =>
    packets.slice(heardBefore).some((packet) => !isQuery(packet) && packet.includes(id));
  while (![ana, bo].every(hasAnswered)) await nextPacket();
  expect(Buffer.concat(packets).toString()).not.toMatch(/marker/i);
});

test('a manually disconnected laptop cannot be discovered until it reconnects automatically', async () => {
  lan = await Lan.open();
  const ana = await lan.add('Ana');
  await ana.member.call('unplug', {});
  const bo = await lan.add('Bo');
  for (;;) {
    // The report also names laptops whose announcements arrive, but that do not answer.
    const { peers } = await bo.member.call('network', {});
    if ((await ana.member.now()).unpluggedUntilMs === null) break;
    expect(peers).toEqual([]);
    await delay(500);
  }
  await Promise.all(
    [ana, bo].map((laptop) => waitForDiscovery(laptop, 'the other', ({ alone }) => alone.length === 1)),
  );
});

test.each([
  ['private', 'fd77::'],
  ['public', '2001:db8:77::'],
])('laptops with only %s IPv6 addresses find each other and form a cluster', async (_kind, subnet) => {
  lan = await Lan.open();
  const machines = [await lan.network.addMachine(), await lan.network.addMachine()];
  await Promise.all(machines.map((machine, at) => machine.useIPv6Only(`${subnet}${at + 1}/64`)));
  const laptops = await Promise.all(machines.map((machine, at) => lan.add(`Laptop ${at}`, machine)));
  const [ana, bo] = laptops as [Laptop, Laptop];
  await ana.member.call('create', { clusterName: 'Camp' });
  await joinNearby(ana, bo);
  const { findings } = await bo.member.call('network', {});
  expect(findings.filter(({ weight }) => weight === 'blocks')).toEqual([]);
});

test.each([
  ['link-local', '169.254.7'],
  ['public', '131.111.7'],
])('laptops with only %s IPv4 addresses find each other and form a cluster', async (_kind, subnet) => {
  lan = await Lan.open();
  const laptops: Laptop[] = [];
  for (const number of [1, 2]) {
    const machine = await lan.network.addMachine();
    await machine.run('ip', '-4', 'address', 'flush', 'dev', 'eth0');
    await machine.run('ip', 'address', 'add', `${subnet}.${number}/16`, 'dev', 'eth0');
    laptops.push(await lan.add(`Laptop ${number}`, machine));
  }
  const [ana, bo] = laptops as [Laptop, Laptop];
  expect(ana.member.status.self.addresses).toEqual([expect.stringContaining(`/ip4/${subnet}.1/`)]);
  await ana.member.call('create', { clusterName: 'Camp' });
  await joinNearby(ana, bo);
});

test('the network page of a laptop that has only link-local addresses reports the problem', async () => {
  lan = await Lan.open();
  const machine = await lan.network.addMachine();
  await machine.useIPv6Only(null);
  const ana = await lan.add('Ana', machine);
  const { findings } = await ana.member.call('network', {});
  expect(findings[0]).toMatchObject({ weight: 'blocks', type: 'no-address' });
});

const isQuery = (packet: Buffer): boolean => packet.readUInt16BE(2) === 0;

/** Collects the mDNS packets that reach a machine, until the test ends. */
async function mdnsHeardOn(observer: Machine): Promise<{ packets: Buffer[]; nextPacket: () => Promise<unknown> }> {
  const printPackets = `const socket = require('node:dgram').createSocket('udp4');
    socket.on('message', (packet) => console.log(packet.toString('hex')));
    socket.bind(5353, () => console.log(socket.addMembership('224.0.0.251')));`;
  const [program, ...args] = [...observer.within, process.execPath, '-e', printPackets];
  const listener = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void listener.kill('SIGKILL'));
  const lines = createInterface(listener.stdout);
  await once(lines, 'line');
  const packets: Buffer[] = [];
  lines.on('line', (line) => packets.push(Buffer.from(line, 'hex')));
  return { packets, nextPacket: () => once(lines, 'line') };
}
