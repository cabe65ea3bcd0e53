import { execFileSync } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { Locator } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { MemberProcess } from '../../support/members/harness.ts';
import { requireIsolatedNetwork } from '../../support/namespace.ts';
import { step, story } from '../../support/story.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { captureScreen, checkScreen } from '../support/appearance.ts';
import { ScriptedLaptop } from '../support/scripted-laptop.ts';

/** The screen diagnoses each reason why laptops might fail to find each other. */
describe('“Find the others”', { tags: 'linux' }, () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;
  let ana: MemberProcess;
  const onTcpPort = createServer();
  const onMdnsPort = createSocket('udp4');

  beforeAll(async () => {
    requireIsolatedNetwork();
    await Promise.all([
      once(onTcpPort.listen(47_101), 'listening'),
      new Promise<void>((resolve) => onMdnsPort.bind(5353, resolve)),
    ]);
    app = await desktop.start('NetworkPage');
  });
  afterAll(async () => {
    await desktop.members.close();
    await desktop.close();
    onTcpPort.close();
    for (const [command = '', ...args] of undo.splice(0).reverse()) execFileSync(command, args);
  });

  const undo: string[][] = [];
  const finding = (type: string): Locator => app.page.locator(`[data-testid=finding][data-type=${type}]`);

  const capture = (name: string): Promise<void> => captureScreen(app, `network-page-${name}`);
  const check = (name: string): Promise<void> => checkScreen(app, `network-page-${name}`);

  it('updates its diagnosis as a network is set up step by step', story, async () => {
    await step('opens from the first screen, and reports that there is no network', async () => {
      await app.get('find-out-why').click();
      await finding('no-network').waitFor();
      await check('no-network');
      await app.page.keyboard.press('Escape');
      await app.get('find-out-why').waitFor();
    });

    await step('reports ports in use by other programs until those programs exit', async () => {
      addInterface('eth0', '192.168.77.2/24');
      await app.get('find-out-why').click();
      await app.get('network-details').locator('summary').click();
      await finding('mdns-port-taken').waitFor();
      await finding('port-not-usual').waitFor();
      await capture('ports-taken');
      await new Promise<void>((resolve) => onMdnsPort.close(resolve));
      await finding('mdns-port-taken').waitFor({ state: 'detached' });
    });

    await step('reports a missing multicast route', async () => {
      await finding('multicast-no-route').waitFor();
      await capture('no-route');
      run('ip', 'route add 224.0.0.0/4 dev eth0');
      await finding('multicast-no-route').waitFor({ state: 'detached' });
    });

    await step(
      'reports after a while that there is no other laptop, names the VPN, and accepts an invite link',
      async () => {
        addInterface('tun0', '10.8.0.2/24');
        await app.get('listening').waitFor();
        await app.screenshot('network-page-listening');
        await finding('nobody-heard').waitFor();
        await finding('vpn').waitFor();
        await check('nobody-heard');
        await app.get('use-invite').click();
        await app.get('join-address').fill('raftpad://join/cut');
        await app.get('join-address-button').click();
        await app.get('join-address-error').waitFor();
        await capture('invite');
      },
    );

    await step('lists a new laptop, and shows each step of a connection test', async () => {
      ana = await desktop.members.start({ name: 'Ana’s laptop', mdns: true, listen: '192.168.77.2:47120' });
      await ana.call('create', { clusterName: 'Field team' });
      const peer = app.get('peer').filter({ hasText: 'Ana’s laptop' });
      await peer.waitFor();
      await finding('all-well').waitFor();
      await peer.getByTestId('test-peer').click();
      await app.page.locator('[data-testid=test][data-verdict=works]').waitFor();
      await check('well');
    });

    await step('reports a local firewall that blocks incoming connections', async () => {
      const port = await portOfApp(ana);
      run('nft', 'add table inet raftpad_test');
      undo.push(['nft', 'delete', 'table', 'inet', 'raftpad_test']);
      run('nft', 'add chain inet raftpad_test input { type filter hook input priority 0; }');
      run('nft', `add rule inet raftpad_test input tcp dport ${port} tcp flags & (syn | ack) == syn drop`);
      await app.get('peer').filter({ hasText: 'Ana’s laptop' }).getByTestId('test-peer').click();
      await app.get('cancel-test').waitFor();
      await app.screenshot('network-page-testing');
      await app.page.locator('[data-testid=test][data-verdict=works-outgoing-only]').waitFor();
      await finding('incoming-blocked').waitFor();
      expect(await finding('incoming-blocked').getByTestId('firewall-line').count()).toBe(2);
      await check('incoming-blocked');
    });

    await step('reports that multicast packets are not being received', async () => {
      run('nft', 'flush chain inet raftpad_test input');
      run('nft', 'add rule inet raftpad_test input udp dport 5353 drop');
      await finding('multicast-not-heard').waitFor();
      await capture('not-heard');
      run('nft', 'flush chain inet raftpad_test input');
    });

    await step('distinguishes a compatible older version from an incompatible one', async () => {
      const older = await ScriptedLaptop.start('Chen’s Air');
      const incompatible = await ScriptedLaptop.start('Dana’s Framework');
      await older.sayHello((await addressesOfApp(ana))[0] ?? '');
      await finding('other-versions').waitFor();
      await app.get('test-address').fill(incompatible.hostAndPort);
      await app.get('test-address-button').click();
      await app.page.locator('[data-testid=test][data-verdict=foreign]').waitFor();
      await finding('foreign-peers').scrollIntoViewIfNeeded();
      await capture('versions');
      await Promise.all([older.stop(), incompatible.stop()]);
    });

    await step('reports an address where nothing is listening, and an invalid address', async () => {
      await app.get('test-address').fill('127.0.0.1:9');
      await app.get('test-address-button').click();
      await app.page.locator('[data-testid=test][data-verdict=refused]').waitFor();
      await app.get('test-address').fill('not an address at all');
      await app.get('test-address-button').click();
      await app.get('test-address-error').waitFor();
      await app.screenshot('network-page-address');
      await app.page.keyboard.press('Escape');
    });

    await step('lists two nearby clusters separately', async () => {
      const eva = await desktop.members.start({ name: 'Eva’s laptop', mdns: true, listen: '192.168.77.2:47121' });
      await eva.call('create', { clusterName: '网络实验室' });
      await app.get('nearby-cluster').nth(1).waitFor();
      await check('two-clusters');
    });
  });

  /** Adds an interface that is not connected to anything. */
  function addInterface(name: string, address: string): void {
    run('ip', `link add ${name} type veth peer name ${name}-end`);
    undo.push(['ip', 'link', 'delete', name]);
    run('ip', `address add ${address} dev ${name}`);
    // Raftpad ignores an interface without an address.
    run('ip', `link set ${name}-end addrgenmode none up`);
    run('ip', `link set ${name} up`);
  }
});

function run(command: string, args: string): void {
  execFileSync(command, args.split(' '));
}

/** The app's port, as seen by the other laptop. */
async function portOfApp(ana: MemberProcess): Promise<string> {
  return (await addressesOfApp(ana))[0]?.split('/')[4] ?? '';
}

async function addressesOfApp(ana: MemberProcess): Promise<readonly string[]> {
  const { peers } = await ana.call('network', {});
  return peers.flatMap(({ addresses }) => addresses);
}
