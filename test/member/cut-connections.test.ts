/**
 * Cuts connections to a real member's ports. `test/network/transport/cut-connections.test.ts` covers the protocols
 * between members.
 */
import type { NetConnectOpts } from 'node:net';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { controlSocketPath } from '../../src/system/control-socket-path.ts';
import { startApp, stopAllApps } from '../network/support/apps.ts';
import { proxyUntilCut } from '../support/members/cutting-relay.ts';
import { addressOf, ControlClient, everyoneVotes, Laptops, type MemberProcess } from '../support/members/harness.ts';
import { transports, VisitorClient } from '../support/members/visitor-client.ts';
import { oneSeed, seededRandom } from '../support/seeded-random.ts';
import { revokeLinks, ownAddress, share } from '../visitors/support.ts';

const laptops = new Laptops();
let ana: MemberProcess;
let bo: MemberProcess;

beforeAll(async () => {
  const options = [{ name: 'Ana', listen: ownAddress(), metricsPort: 0 }, { name: 'Bo' }];
  [ana, bo] = (await laptops.clusterOf(options)) as [MemberProcess, MemberProcess];
});
afterAll(() => Promise.all([stopAllApps(), laptops.close()]));

/**
 * Repeats `talk`, closing or resetting the connection at each packet in turn. The last run of each kind is not
 * interrupted, and must succeed.
 */
async function cutAtEachPacket(target: NetConnectOpts, talk: (port: number) => Promise<unknown>): Promise<void> {
  const random = seededRandom(oneSeed());
  for (const how of ['close', 'reset'] as const) {
    let at = 0;
    while (await proxyUntilCut(target, { at, how, share: Math.min(1, 2 * random()) }, talk)) at += 1;
    expect(at).toBeGreaterThan(1);
  }
}

const placeOf = ({ hostname, port }: URL): NetConnectOpts => ({ host: hostname, port: Number(port) });

it('a member survives a disconnect at any packet of the handshake', async () => {
  const [, , host, , port] = addressOf(ana).split('/');
  await cutAtEachPacket({ host, port: Number(port) }, async (relay) => {
    await stopAllApps();
    await (await startApp()).network.hello(`127.0.0.1:${relay}`, new AbortController().signal);
  });
});

it.each(transports)(
  "a member survives a disconnect at any packet of a visitor's session over %s",
  async (transport) => {
    const link = new URL((await share(ana, { type: 'all' })).url);
    await cutAtEachPacket(placeOf(link), (relay) =>
      VisitorClient.enter(`http://127.0.0.1:${relay}/${link.hash}`, { transport }),
    );
    await revokeLinks(ana);
  },
);

it('a member survives a disconnect at any packet on the control socket', async () => {
  await cutAtEachPacket({ path: controlSocketPath(ana.dataDirectory) }, async (relay) => {
    const client = await ControlClient.connect(relay);
    await client.call('subscribe', { topics: ['status'] });
    await client.call('notes.list', {});
  });
  const metrics = new URL(/http:\S+\/metrics/.exec(ana.output)![0]);
  await cutAtEachPacket(placeOf(metrics), async (relay) => (await fetch(`http://127.0.0.1:${relay}/metrics`)).text());
});

it('a member survives if it is unplugged just as it opens a stream', { tags: 'posix' }, async () => {
  await everyoneVotes([ana, bo]);
  // Suspend the process, so that it reads both calls together.
  bo.child.kill('SIGSTOP');
  const calls = [bo.call('subscribe', { topics: ['status', 'trace'] }), bo.call('unplug', {})];
  bo.child.kill('SIGCONT');
  await Promise.all(calls);
  await bo.until('it is alone', ({ cluster }) => cluster?.reachable === 1);
});
