import { afterEach, expect, test, vi } from 'vitest';
import { helloIntervalMs } from '../../../src/network/discovery/nearby-peers.ts';
import { BadAddressError, ListenError, UnreachableError } from '../../../src/network/errors.ts';
import { asLogIndex } from '../../../src/raft/types.ts';
import { startApp, startPair, stopAllApps, stopApp } from '../support/apps.ts';

afterEach(stopAllApps);
const never = new AbortController().signal;

/** The address as a person would paste it. */
function hostAndPort(address: string): string {
  const [, , host, , port] = address.split('/');
  return `${host}:${port}`;
}

test('a hello to host:port identifies a peer without a known PeerId', async () => {
  const [a, b] = await startPair();
  b.info = { appVersion: '2.0.0', name: 'Bob', cluster: { id: 'c1', name: 'Class', memberCount: 3 } };
  b.memberships.set(a.self, { type: 'member' });
  const found = await a.network.hello(hostAndPort(b.network.addresses()[0]!), never);
  expect(found).toMatchObject({ ...b.info, peer: b.self, membership: { type: 'member' } });
  expect(found.addresses).toContain(b.network.addresses()[0]);
});

test('after one hello, both peers see each other nearby', async () => {
  const [a, b] = await startPair();
  await b.network.hello(a.network.addresses()[0]!, never);
  await a.until(() => a.nearby.some(({ peer }) => peer === b.self), 'a sees b');
  await b.until(() => b.nearby.some(({ peer }) => peer === a.self), 'b sees a');
  expect(a.network.nearby()).toEqual(a.nearby);
  expect(a.nearby[0]).toMatchObject({ name: b.info.name, addresses: b.network.addresses() });
});

test('an announced name change reaches nearby peers before the next periodic hello', async () => {
  const [a, b] = await startPair();
  const greetedAtMs = performance.now();
  await a.network.hello(b.network.addresses()[0]!, never);
  for (const [app, other] of [
    [a, b],
    [b, a],
  ] as const) {
    app.info = { ...app.info, name: `renamed ${app.self}` };
    app.network.announce();
    await other.until(() => other.nearby[0]?.name === app.info.name, 'the new name arrived');
    expect(performance.now() - greetedAtMs).toBeLessThan(helloIntervalMs);
  }
});

test("a member does not greet another group's member in the same app", async () => {
  const [a, sibling] = await startPair();
  const stranger = await startApp();
  for (const other of [sibling, stranger]) await a.network.hello(other.network.addresses()[0]!, never);
  const before = a.info.name;
  a.siblings.add(sibling.self);
  for (const name of ['second name', 'third name']) {
    a.info = { ...a.info, name };
    a.network.announce();
    await stranger.until(() => stranger.nearby[0]?.name === name, 'the new name arrived');
  }
  expect(sibling.nearby[0]?.name).toBe(before);
});

test('an app that stops disappears from the list of nearby peers after a few seconds', async () => {
  const [a, b] = await startPair();
  await a.network.hello(b.network.addresses()[0]!, never);
  await stopApp(b);
  await a.until(() => a.nearby.length === 0, 'b is gone');
});

test('a hello is retried on a new connection if the peer is closing the old one', async () => {
  const [a, b] = await startPair();
  const address = b.network.addresses()[0]!;
  await a.network.hello(address, never);
  b.network.setMembers(new Map([[a.self, []]]));
  // Close the connection during the removed laptop's next hello.
  const membership = { type: 'removed', by: 'Bob', atMs: 1, index: asLogIndex(1) } as const;
  vi.spyOn(b.memberships, 'get').mockImplementationOnce(() => {
    b.memberships.set(a.self, membership);
    b.network.setMembers(new Map());
    return membership;
  });
  expect(await a.network.hello(address, never)).toMatchObject({ peer: b.self, membership });
});

test('a hello to a port without a listener throws UnreachableError', async () => {
  const app = await startApp();
  await expect(app.network.hello('127.0.0.1:1', never)).rejects.toThrow(UnreachableError);
  await expect(app.network.hello('127.0.0.1:1', never)).rejects.toThrow('No Raftpad answers at 127.0.0.1:1.');
});

test("a hello to the app's own address throws UnreachableError", async () => {
  const app = await startApp();
  await expect(app.network.hello(app.network.addresses()[0]!, never)).rejects.toThrow(UnreachableError);
  await expect(app.network.hello(hostAndPort(app.network.addresses()[0]!), never)).rejects.toThrow(UnreachableError);
});

test('a hello to an invalid address throws BadAddressError', async () => {
  const app = await startApp();
  await expect(app.network.hello('not an address', never)).rejects.toThrow(BadAddressError);
});

test('a hello ends when its signal aborts', async () => {
  const app = await startApp();
  const controller = new AbortController();
  const hello = app.network.hello('127.0.0.1:1', controller.signal);
  controller.abort();
  await expect(hello).rejects.toThrow(UnreachableError);
});

test('without a specified port, the app uses the first free port from 47101', async () => {
  const a = await startApp({ listen: '127.0.0.1' });
  const b = await startApp({ listen: '127.0.0.1' });
  const ports = [a, b].map((app) => Number(hostAndPort(app.network.addresses()[0]!).split(':')[1]));
  expect(ports[0]).toBeGreaterThanOrEqual(47_101);
  expect(ports[1]).toBeGreaterThan(ports[0]!);
  expect(ports[1]).toBeLessThanOrEqual(47_151);
});

test('a specified port that is in use throws ListenError', async () => {
  const app = await startApp();
  const taken = hostAndPort(app.network.addresses()[0]!);
  await expect(startApp({ listen: taken })).rejects.toThrow(ListenError);
});
