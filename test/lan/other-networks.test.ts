import { afterEach, expect, test } from 'vitest';
import { expectAllConnected, expectEverythingWorks, shortLog } from './support/everything-works.ts';
import { Lan, type Laptop, makeLeader } from './support/lan.ts';
import { MeshVpn } from './support/mesh-vpn.ts';
import type { Machine } from './support/virtual-network.ts';

let lan: Lan;
let vpn: MeshVpn | undefined;
afterEach(async () => {
  vpn?.close();
  await lan.close();
});

/** Assigns an address to a machine, with the subnet's first address as its gateway. */
async function place(machine: Machine, network: string, address: string): Promise<Machine> {
  await machine.moveCables(() => network);
  await machine.ip(
    'address flush dev eth0 scope global',
    `address add ${address}/24 dev eth0`,
    `route replace default via ${address.replace(/\d+$/, '1')}`,
  );
  return machine;
}

async function machineAt(network: string, address: string): Promise<Machine> {
  return await place(await lan.network.addMachine(network), network, address);
}

/** @param addresses the router's address in each network */
async function addRouter(addresses: Readonly<Record<string, string>>): Promise<Machine> {
  const router = await lan.network.addMachine(...Object.keys(addresses));
  for (const [at, address] of Object.values(addresses).entries()) {
    await router.ip(`address flush dev eth${at}`, `address add ${address}/24 dev eth${at}`);
  }
  await router.run('sh', '-c', 'echo 1 > /proc/sys/net/ipv4/ip_forward');
  return router;
}

/** Enables NAT from the router's first network to its second. */
async function translateAddresses(router: Machine): Promise<void> {
  await router.run('nft', 'add table ip nat; add chain ip nat out { type nat hook postrouting priority 100; }');
  await router.run('nft', 'add rule ip nat out oifname eth1 masquerade');
}

/** The first laptop creates a group, and invites the others. */
async function formGroup(founder: Laptop, ...others: readonly Laptop[]): Promise<void> {
  await founder.member.call('create', { clusterName: 'Office', votes: 'keep' });
  for (const { member } of others) {
    await member.call('joinByInvite', { link: (await founder.member.call('createInvite', {})).link });
  }
  await expectAllConnected([founder, ...others]);
}

/** Resolves when every laptop's log has everyone's current addresses. */
async function logHasAddresses(laptops: readonly Laptop[], holds: (addresses: string) => boolean): Promise<void> {
  for (const { member } of laptops) {
    await member.until('the log has the addresses', ({ cluster }) =>
      cluster!.members.every(({ addresses }) => addresses.length > 0 && holds(addresses.join())),
    );
  }
}

const stopAll = (laptops: readonly Laptop[]) => Promise.all(laptops.map(({ member }) => member.end('SIGTERM')));

test('a group works across two subnets without multicast, after all laptops but one got new addresses overnight', async () => {
  lan = await Lan.open();
  await addRouter({ wired: '10.1.0.1', wifi: '10.2.0.1' });
  const add = async (name: string, network: string, address: string): Promise<Laptop> =>
    await lan.add(name, await machineAt(network, address), { ...shortLog, mdns: false });
  const ana = await add('Ana', 'wired', '10.1.0.11');
  const bo = await add('Bo', 'wired', '10.1.0.12');
  const chen = await add('Chen', 'wifi', '10.2.0.13');
  await formGroup(ana, bo, chen);
  await logHasAddresses([ana, bo, chen], () => true);

  await stopAll([ana, bo, chen]);
  await place(bo.machine, 'wifi', '10.2.0.22');
  await place(chen.machine, 'wired', '10.1.0.23');
  await Promise.all([ana.restart(), bo.restart()]);
  // The log cannot help Chen, because he does not know where its leader is.
  await makeLeader(bo);
  await chen.restart();

  await expectEverythingWorks([ana, bo, chen], { inviter: chen, newcomer: await add('Dee', 'wifi', '10.2.0.14') });
});

test(
  'a group works over a slow VPN that was off for a day, alongside four container networks',
  { tags: 'tun' },
  async () => {
    lan = await Lan.open();
    const mesh = (vpn = new MeshVpn(100));
    const add = async (name: string, network: string): Promise<Laptop> => {
      const machine = await lan.network.addMachine(network);
      for (const n of [0, 1, 2, 3]) {
        await machine.ip(
          `link add docker${n} up type veth peer name veth000${n}`,
          `link set veth000${n} up`,
          `address add 172.${17 + n}.0.1/16 dev docker${n}`,
        );
      }
      await mesh.add(machine);
      return await lan.add(name, machine, shortLog);
    };
    const laptops = [await add('Ana', 'office'), await add('Bo', 'office')] as const;
    await formGroup(...laptops);
    await logHasAddresses(laptops, (addresses) => addresses.includes('/100.64.'));
    for (const { machine } of laptops) await mesh.turnOff(machine);
    await logHasAddresses(laptops, (addresses) => !addresses.includes('/100.64.'));

    await stopAll(laptops);
    for (const { machine, name } of laptops) {
      // Many home networks use the same addresses.
      await place(machine, `home of ${name}`, '192.168.1.20');
      await mesh.turnOn(machine);
    }
    await Promise.all(laptops.map((laptop) => laptop.restart()));

    await expectEverythingWorks(laptops, { inviter: laptops[1], newcomer: await add('Chen', 'home of Chen') });
  },
);

test('a group works through a forwarded port that its always-on member announces', async () => {
  lan = await Lan.open();
  const officeRouter = await addRouter({ office: '10.1.0.1', internet: '198.51.100.10' });
  await translateAddresses(officeRouter);
  await officeRouter.run('nft', 'add chain ip nat in { type nat hook prerouting priority -100; }');
  await officeRouter.run('nft', 'add rule ip nat in iifname eth1 tcp dport 4000 dnat to 10.1.0.10:47101');
  await translateAddresses(await addRouter({ home: '192.168.1.1', internet: '198.51.100.20' }));
  const announce = '198.51.100.10:4000';
  const shelf = await lan.add('Shelf', await machineAt('office', '10.1.0.10'), { ...shortLog, announce });
  const ana = await lan.add('Ana', await machineAt('office', '10.1.0.11'), shortLog);
  const bo = await lan.add('Bo', await machineAt('home', '192.168.1.20'), shortLog);
  const chen = await lan.add('Chen', await machineAt('internet', '198.51.100.30'), shortLog);
  await formGroup(shelf, ana, bo);
  await bo.restart();

  // Chen cannot reach his inviter.
  await expectEverythingWorks([shelf, ana, bo], { inviter: ana, newcomer: chen });

  expect((await bo.member.call('testPeer', { member: shelf.id })).verdict).toBe('works-behind-router');
  const findings = (await bo.member.call('network', {})).findings.map(({ type }) => type);
  expect(findings).toEqual(expect.arrayContaining(['all-well', 'behind-router']));
});
