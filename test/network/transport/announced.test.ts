import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { connectionLimits } from '../../../src/network/transport/connection-limiter.ts';
import { asLogIndex } from '../../../src/raft/types.ts';
import { makeMembers, startApp, stopAllApps, waitUntilConnected, type App } from '../support/apps.ts';

const never = new AbortController().signal;
const announce = '/ip4/127.0.0.1/tcp/1';
const sockets: Socket[] = [];
let shelf: App;
let bo: App;
let address: string;

beforeEach(async () => {
  [shelf, bo] = await Promise.all([startApp({ name: 'Shelf', announce }), startApp({ name: 'Bo' })]);
  shelf.info = { ...shelf.info, cluster: { id: 'c', name: 'Office', memberCount: 2, people: [{ name: 'Ana' }] } };
  address = shelf.network.addresses()[1]!;
});
afterEach(async () => {
  for (const socket of sockets.splice(0)) socket.destroy();
  await stopAllApps();
});

/** Opens connections that never say anything. */
async function connectSilently(localAddress: string, count: number): Promise<void> {
  for (let n = 0; n < count; n += 1) {
    const socket = connect({ host: '127.0.0.1', port: Number(address.split('/')[4]), localAddress });
    sockets.push(socket.on('error', () => undefined));
    await once(socket, 'connect').catch(() => undefined);
  }
}

test('a member with an announced address reveals nothing to a stranger, whoever says hello first', async () => {
  const blank = { peer: shelf.self, appVersion: '', name: '', cluster: null, membership: { type: 'stranger' } };
  expect(await bo.network.hello(address, never)).toEqual({ ...blank, addresses: [address] });
  expect(shelf.network.nearby()).toEqual([]);
  const chen = await startApp();
  await shelf.network.hello(chen.network.addresses()[0]!, never);
  expect(chen.network.nearby()).toEqual([{ ...blank, addresses: [] }]);
});

test('a member with an announced address sends its full details to members, and only the removal notice to a removed laptop', async () => {
  shelf.memberships.set(bo.self, { type: 'member' });
  const hello = await bo.network.hello(address, never);
  expect(hello).toMatchObject(shelf.info);
  expect(hello.addresses).toContain(announce);
  const membership = { type: 'removed', by: 'Ana', atMs: 1, index: asLogIndex(1) } as const;
  shelf.memberships.set(bo.self, membership);
  expect(await bo.network.hello(address, never)).toMatchObject({ name: '', cluster: null, membership });
});

test("a member with an announced address neither shows a stranger's join request nor dials a stranger back", async () => {
  shelf.onJoin = () => Promise.resolve({ type: 'refused', by: 'Ana' });
  const answer = await bo.network.join(await bo.network.hello(address, never), 'c', () => undefined, never);
  expect(answer).toEqual({ type: 'unavailable', reason: 'busy' });
  let wayBack: unknown;
  await bo.network.diagnosis.test({ address }, { signal: never, onSteps: (steps) => (wayBack = steps.at(-2)) });
  expect(wayBack).toMatchObject({ type: 'dial-back', result: { outcome: 'busy' } });
});

test('a member can connect while silent strangers occupy every handshake slot', { tags: 'linux' }, async () => {
  shelf.memberships.set(bo.self, { type: 'member' });
  for (let host = 2; sockets.length < 2 * connectionLimits.allHandshakes; host += 1) {
    await connectSilently(`127.0.0.${host}`, connectionLimits.handshakes);
  }
  expect((await bo.network.hello(address, never)).name).toBe('Shelf');
});

test('a member can reconnect while strangers share its address', async () => {
  makeMembers([shelf, bo], (app) => app === bo);
  await waitUntilConnected([shelf, bo]);
  await connectSilently('127.0.0.1', 2 * connectionLimits.allHandshakes);
  let lastSteps: readonly unknown[] = [];
  await bo.network.diagnosis.test({ address }, { signal: never, onSteps: (steps) => (lastSteps = steps) });
  expect(lastSteps[2]).toMatchObject({ type: 'handshake', result: { outcome: 'proved' } });
});
