import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { supportedFeatureLevel } from '../../../src/notes/supported-level.ts';
import type { ControlClient } from '../../support/members/harness.ts';
import type { DesktopApp } from '../support/desktop.ts';
import { setUpDesktop } from '../support/set-up.ts';
import { captureScreen, checkScreen } from '../support/appearance.ts';
import { ScriptedLaptop } from '../support/scripted-laptop.ts';

const clusterName = '网络实验室';
const otherCluster = {
  id: '00112233445566778899aabbccddeeff',
  name: 'Reading group',
  memberCount: 2,
  featureLevel: supportedFeatureLevel,
};

/** Join requests that fail, sent and received by one app. The other laptops are scripted. */
describe('the window, when laptops join or leave,', () => {
  const desktop = setUpDesktop();
  let app: DesktopApp;
  let client: ControlClient;
  const laptops: ScriptedLaptop[] = [];

  beforeAll(async () => {
    app = await desktop.start('JoinRequests', '--no-mdns');
    await app.get('welcome').waitFor(); // the member is running
    client = await app.connectToMember();
  });
  afterAll(async () => {
    client.close();
    await Promise.all(laptops.map((laptop) => laptop.stop()));
  });

  beforeEach(async () => {
    if ((await client.call('status', {})).cluster !== null) await client.call('leave', {});
    await app.get('welcome').waitFor();
  });

  const check = (name: string): Promise<void> => checkScreen(app, `join-requests-${name}`);
  const capture = (name: string): Promise<void> => captureScreen(app, `join-requests-${name}`);
  const startLaptop = async (name: string): Promise<ScriptedLaptop> => {
    const started = await ScriptedLaptop.start(name);
    laptops.push(started);
    return started;
  };

  it('reports an incompatible version, and a laptop that is not in a cluster', async () => {
    const other = await startLaptop('Eva’s laptop');
    await app.requestJoinAt(other.hostAndPort, 'Bo’s ThinkPad');
    await app.get('join-address-error').filter({ hasText: 'different versions of Raftpad' }).waitFor();
    await check('incompatible');
    await other.answerHello(null);
    await app.requestJoinAt(other.hostAndPort, 'Bo’s ThinkPad');
    await app.get('join-address-error').filter({ hasText: 'isn’t in a group' }).waitFor();
    await capture('no-cluster');
  });

  it('shows that the verification code is being exchanged, and then that the request timed out', async () => {
    const slow = await startLaptop('Chen’s Air');
    let answer = (): void => undefined;
    const ready = new Promise<void>((resolve) => (answer = resolve));
    await slow.answerHello(otherCluster);
    await slow.answerJoinRequests({ type: 'unavailable', reason: 'timed-out' }, ready);
    await app.requestJoinAt(slow.hostAndPort, 'Bo’s ThinkPad');
    await app.get('asking').waitFor();
    expect(await app.get('join-code').count()).toBe(0);
    await capture('verifying');
    answer();
    await app.get('join-failed').filter({ hasText: 'Nobody answered in time' }).waitFor();
    await capture('timed-out');
    await app.get('dismiss').click();
  });

  async function createCluster(): Promise<{ clusterId: string; address: string }> {
    await app.createCluster(clusterName, 'Ana’s laptop');
    const { self, cluster } = await client.call('status', {});
    return { clusterId: cluster!.id, address: self.addresses[0]! };
  }

  it('rejects an approval if the verification code has changed', async () => {
    const { clusterId, address } = await createCluster();
    const chen = await startLaptop('Chen’s Air');
    await chen.requestJoin(address, clusterId);
    await app.get('join-request').waitFor();
    // Simulate the request being replaced by another one just before the click.
    await app.page.evaluate(`(() => {
      const post = MessagePort.prototype.postMessage;
      MessagePort.prototype.postMessage = function (message, ...rest) {
        if (message.method !== 'approve') return post.call(this, message, ...rest);
        MessagePort.prototype.postMessage = post;
        const codes = Object.fromEntries(Object.keys(message.params.codes).map((member) => [member, '000000']));
        return post.call(this, { ...message, params: { ...message.params, codes } }, ...rest);
      };
    })()`);
    await app.get('approve').click();
    await app.get('join-request').getByRole('alert').filter({ hasText: 'with new digits' }).waitFor();
    await check('changed-code');
    expect((await client.call('status', {})).cluster?.members).toHaveLength(1);
    await chen.stop();
    await app.get('join-request').waitFor({ state: 'detached' });
  });

  it('keeps focus in the editor when a join request arrives, and lets the user collapse the request', async () => {
    const { clusterId, address } = await createCluster();
    await app.createNote('Packing list');
    await app.page.locator('[data-testid=editor]:focus').waitFor();
    const eva = await startLaptop('Eva');
    await eva.requestJoin(address, clusterId);
    await app.get('approve').waitFor();
    await app.page.keyboard.type('Tents');
    await app.untilText('Tents');
    await app.get('join-request').locator('summary').click();
    await app.get('approve').waitFor({ state: 'hidden' });
    await eva.stop();
    await app.get('join-request').waitFor({ state: 'detached' });
  });

  it('warns the last member that leaving will dissolve the cluster', async () => {
    await createCluster();
    await app.get('nav-cluster').click();
    await app.get('laptops-safety').filter({ hasText: 'only on this laptop' }).waitFor();
    await app.get('leave-button').click();
    await app.get('confirm-dialog').filter({ hasText: 'the last member' }).waitFor();
    await capture('leave-last');
    await app.get('confirm-button').click();
    await app.get('welcome').waitFor();
  });
});
