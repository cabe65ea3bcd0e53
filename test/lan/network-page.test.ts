import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import { afterEach, expect, test } from 'vitest';
import type { NetworkReport } from '../../src/api/cluster/network.ts';
import { Lan, type Laptop } from './support/lan.ts';
import type { Machine } from './support/virtual-network.ts';

let lan: Lan;
afterEach(() => lan.close());

/** Requests network reports, as the open network page does, until a report meets the condition. */
async function reportWhere(
  laptop: Laptop,
  what: string,
  holds: (report: NetworkReport) => boolean,
): Promise<NetworkReport> {
  const deadlineMs = performance.now() + 60_000;
  for (;;) {
    const report = await laptop.member.call('network', {});
    if (holds(report)) return report;
    if (performance.now() > deadlineMs) throw new Error(`${laptop.name}: ${what}, but ${JSON.stringify(report)}`);
    await delay(250);
  }
}

/** Waits for a finding, given as its weight and type. */
function reportWith(laptop: Laptop, finding: string): Promise<NetworkReport> {
  return reportWhere(laptop, finding, ({ findings }) =>
    findings.some(({ weight, type }) => `${weight} ${type}` === finding),
  );
}

const multicastOf = ({ interfaces }: NetworkReport): string | undefined =>
  interfaces.find(({ name }) => name === 'eth0')?.multicast?.type;

/** Replaces the firewall rules for incoming packets. */
async function setFirewall(machine: Machine, ...rules: readonly string[]): Promise<void> {
  await machine.run('nft', 'add table inet firewall; delete table inet firewall; add table inet firewall');
  await machine.run('nft', 'add chain inet firewall in { type filter hook input priority 10; }');
  for (const rule of rules) await machine.run('nft', `add rule inet firewall in ${rule}`);
}

test('a test between two laptops detects from either side that a firewall blocks incoming connections', async () => {
  lan = await Lan.open();
  const [ana, bo] = (await lan.cluster('Ana', 'Bo')) as [Laptop, Laptop];
  const fine = await reportWith(ana, 'fine all-well');
  expect(multicastOf(fine)).not.toBe('failed');
  await reportWhere(ana, 'Bo dialed back', ({ peers }) => peers[0]?.reach?.outcome === 'connected');

  // Drops only the first packet of a connection, so that open connections stay open.
  await setFirewall(ana.machine, 'tcp dport 47101 tcp flags & (syn | ack) == syn drop');
  const [fromAna, fromBo] = await Promise.all([
    ana.member.call('testPeer', { member: bo.id }),
    bo.member.call('testPeer', { member: ana.id }),
  ]);
  expect(fromAna.verdict).toBe('works-outgoing-only');
  expect(fromBo.verdict).toBe('works-incoming-only');
  const dialed = fromBo.steps.flatMap((step) => (step.type === 'dial' ? [step.result?.outcome] : []));
  expect(dialed).toEqual(['no-answer']);
  const { findings } = await ana.member.call('network', {});
  expect(findings[0]).toMatchObject({ type: 'incoming-blocked', names: ['Bo'], port: 47101, outcome: 'no-answer' });

  await setFirewall(ana.machine, 'tcp dport 47101 tcp flags & (syn | ack) == syn reject with tcp reset');
  const rejected = await bo.member.call('testPeer', { member: ana.id });
  expect(rejected.steps).toContainEqual(
    expect.objectContaining({ type: 'dial', result: expect.objectContaining({ outcome: 'refused' }) as object }),
  );
});

test('the report distinguishes blocked incoming multicast, blocked outgoing multicast and a missing route', async () => {
  lan = await Lan.open();
  const ana = await lan.add('Ana');
  await reportWhere(ana, 'multicast works', (report) => multicastOf(report) === 'heard');

  await setFirewall(ana.machine, 'udp dport 5353 drop');
  await reportWith(ana, 'blocks multicast-not-heard');
  await setFirewall(ana.machine);
  await ana.machine.dropMulticast();
  await reportWith(ana, 'blocks multicast-not-permitted');
  await ana.machine.stopDropping();
  await reportWhere(ana, 'multicast works again', (report) => multicastOf(report) === 'heard');

  await ana.machine.run('ip', 'route', 'flush', 'table', 'main', 'type', 'multicast');
  await ana.machine.run('ip', 'route', 'flush', '224.0.0.0/4');
  await reportWith(ana, 'tells multicast-no-route');
  await ana.machine.removeInterface('eth0');
  await reportWith(ana, 'blocks no-network');
});

test('a laptop that finds no peers says so in its network report, and mentions its VPN', async () => {
  lan = await Lan.open();
  const ana = await lan.add('Ana');
  await ana.machine.run('ip', 'link', 'add', 'tun0', 'type', 'veth', 'peer', 'name', 'tun0-end');
  await ana.machine.run('ip', 'address', 'add', '10.8.0.2/24', 'dev', 'tun0');
  await ana.machine.run('ip', 'link', 'set', 'tun0-end', 'up');
  await ana.machine.run('ip', 'link', 'set', 'tun0', 'up');
  await ana.machine.run('ip', 'route', 'add', 'default', 'via', '10.8.0.1', 'dev', 'tun0');
  const { findings } = await reportWith(ana, 'blocks nobody-heard');
  expect(findings).toContainEqual({
    weight: 'hinders',
    type: 'vpn',
    interface: 'tun0',
    product: null,
    takesDefaultRoute: true,
    takesMulticast: false,
  });
});

test('the report says when other programs are using the default TCP port and the mDNS port', async () => {
  lan = await Lan.open();
  const machine = await lan.network.addMachine();
  const blockMdnsPort = `require('node:dgram').createSocket('udp4').bind(5353, () => console.log('bound'))`;
  const [program, ...args] = [...machine.within, process.execPath, '-e', blockMdnsPort];
  const other = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  try {
    await once(other.stdout, 'data');
    const ana = await lan.add('Ana', machine);
    const bo = await lan.add('Bo', machine);
    await reportWith(ana, 'blocks mdns-port-taken');
    const report = await reportWith(bo, 'tells port-not-usual');
    expect(report.port).toEqual({ number: 47102, choice: 'next-free' });
    expect(report.firewalls[0]?.command).toContain('47102/tcp');
  } finally {
    other.kill('SIGKILL');
  }
});

test('the report says when a member was last heard, and a test distinguishes a closed app from a sleeping laptop', async () => {
  lan = await Lan.open();
  const [ana, bo, chen] = (await lan.cluster('Ana', 'Bo', 'Chen')) as [Laptop, Laptop, Laptop];
  await Promise.all([bo.kill(), chen.machine.disconnect()]);
  const lineOf = ({ peers }: NetworkReport, laptop: Laptop) => peers.find(({ member }) => member === laptop.id);
  const report = await reportWhere(ana, 'both are disconnected', (now) =>
    [bo, chen].every((laptop) => lineOf(now, laptop)?.connection === null),
  );
  expect(lineOf(report, bo)?.heardAgoMs).toBeGreaterThan(0);
  expect(lineOf(report, bo)?.appVersion).toBe(ana.member.status.self.appVersion);
  const [closedApp, asleep] = await Promise.all(
    [bo, chen].map((laptop) => ana.member.call('testPeer', { member: laptop.id })),
  );
  expect(closedApp?.verdict).toBe('refused');
  expect(['no-answer', 'no-route']).toContain(asleep?.verdict);
});

test('both the peer test and the diagnosis detect a network that drops only full-size packets', async () => {
  lan = await Lan.open();
  const [ana, bo] = (await lan.cluster('Ana', 'Bo')) as [Laptop, Laptop];
  await setFirewall(bo.machine, 'meta length > 1200 drop');
  const [{ verdict }, { findings }] = await Promise.all([
    ana.member.call('testPeer', { member: bo.id }),
    reportWith(bo, 'hinders large-packets-lost'),
  ]);
  expect(verdict).toBe('large-packets-lost');
  expect(findings.map(({ type }) => type)).not.toContain('all-well');
});
