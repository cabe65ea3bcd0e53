import { Socket } from 'node:net';
import { afterEach, expect, test, vi } from 'vitest';
import { UnreachableError } from '../../../src/network/errors.ts';
import { encodePeerFrame } from '../../../src/network/codec/frame-codec.ts';
import { asLogIndex, asMemberId } from '../../../src/raft/types.ts';
import {
  makeMembers,
  newKey,
  sampleFrame,
  startApp,
  startPair,
  stopAllApps,
  stopApp,
  waitUntilConnected,
} from '../support/apps.ts';

afterEach(stopAllApps);

test('two members that know each other exchange frames in order', async () => {
  const [a, b] = await startPair();
  makeMembers([a, b]);
  await waitUntilConnected([a, b]);
  for (let round = 1; round <= 500; round += 1) {
    expect(a.network.send(b.self, sampleFrame(round))).toBe(true);
    expect(b.network.send(a.self, sampleFrame(round))).toBe(true);
  }
  await a.until(() => a.frames.length === 500, 'a received all');
  await b.until(() => b.frames.length === 500, 'b received all');
  const expected = Array.from({ length: 500 }, (_, index) => sampleFrame(index + 1));
  expect(a.frames.map(({ frame }) => frame)).toEqual(expected);
  expect(b.frames.map(({ frame }) => frame)).toEqual(expected);
  expect(a.frames.every(({ from }) => from === b.self)).toBe(true);
  expect(a.connected).toEqual([b.self]);
  expect(b.connected).toEqual([a.self]);
});

test('sending a frame takes one socket write, and triggers no write in response', async () => {
  const [a, b] = await startPair();
  makeMembers([a, b]);
  await waitUntilConnected([a, b]);
  const write = vi.spyOn(Socket.prototype, 'write');
  try {
    for (let round = 1; round <= 100; round += 1) {
      a.network.send(b.self, sampleFrame(round));
      await b.until(() => b.frames.length === round, 'the frame arrived');
    }
    expect(write.mock.calls.length).toBeGreaterThanOrEqual(100);
    // Hellos and keep-alive frames can add some.
    expect(write.mock.calls.length).toBeLessThan(120);
  } finally {
    write.mockRestore();
  }
});

test('a stream can carry many times its flow-control window', async () => {
  const [a, b] = await startPair();
  makeMembers([a, b]);
  await waitUntilConnected([a, b]);
  for (let round = 1; round <= 40; round += 1) {
    expect(a.network.send(b.self, sampleFrame(round, 100 * 1024))).toBe(true);
    if (round % 20 === 0) await b.until(() => b.frames.length === round, 'all arrived');
  }
});

test('two members connect if only the greater PeerId knows an address', async () => {
  const [smaller, larger] = await startPair();
  makeMembers([smaller, larger], (app) => app === larger);
  await waitUntilConnected([smaller, larger]);
});

test('two members connect if only the smaller PeerId knows an address', async () => {
  const [smaller, larger] = await startPair();
  makeMembers([smaller, larger], (app) => app === smaller);
  await waitUntilConnected([smaller, larger]);
});

test('two members connect as soon as each considers the other a member', async () => {
  const [a, b] = await startPair();
  makeMembers([a, b]);
  b.memberships.delete(a.self);
  b.network.setMembers(new Map());
  await new Promise((resolve) => setTimeout(resolve, 300));
  expect(a.network.isConnected(b.self)).toBe(false);
  makeMembers([a, b]);
  await waitUntilConnected([a, b]);
});

test('five members are all connected to each other', async () => {
  const apps = await Promise.all([1, 2, 3, 4, 5].map((number) => startApp({ name: `laptop ${number}` })));
  makeMembers(apps);
  await waitUntilConnected(apps);
});

test('a peer notices immediately when a member stops', async () => {
  const [a, b] = await startPair();
  makeMembers([a, b]);
  await waitUntilConnected([a, b]);
  // Freeze the timers, so that only the closed connection can reveal the disconnect, not a timeout.
  vi.useFakeTimers({ toFake: ['setTimeout', 'setInterval'] });
  const stopping = stopApp(b);
  await a.until(() => a.disconnected.includes(b.self), 'a misses b').finally(() => vi.useRealTimers());
  expect(a.network.isConnected(b.self)).toBe(false);
  expect(a.network.send(b.self, sampleFrame(1))).toBe(false);
  await stopping;
});

test('a stopped member reconnects when it returns on another port', async () => {
  const a = await startApp();
  const privateKey = await newKey();
  const b = await startApp({ privateKey });
  makeMembers([a, b]);
  await waitUntilConnected([a, b]);
  await stopApp(b);
  await a.until(() => a.disconnected.includes(b.self), 'a misses b');

  const again = await startApp({ privateKey });
  again.memberships.set(a.self, { type: 'member' });
  again.network.setMembers(new Map([[a.self, a.network.addresses()]]));
  await waitUntilConnected([a, again]);
});

test('a removed member is disconnected', async () => {
  const [a, b] = await startPair();
  makeMembers([a, b]);
  await waitUntilConnected([a, b]);
  a.network.setMembers(new Map([[a.self, []]]));
  await a.until(() => a.disconnected.includes(b.self), 'a told');
  await b.until(() => b.disconnected.includes(a.self), 'b told');
});

test('a removed member learns about the removal from the first member that it reaches', async () => {
  const [a, b] = await startPair();
  const removed = { type: 'removed', by: 'Ada', atMs: 1_700_000_000_000, index: asLogIndex(7) } as const;
  makeMembers([a, b]);
  b.memberships.set(a.self, removed);
  b.network.setMembers(new Map());
  await a.until(() => a.removals.length > 0, 'a is told');
  expect(a.removals[0]).toEqual({ peer: b.self, removal: removed });
});

test('frames of a megabyte arrive intact, and the queue is bounded', async () => {
  const [a, b] = await startPair();
  makeMembers([a, b]);
  await waitUntilConnected([a, b]);
  let sent = 0;
  while (a.network.send(b.self, sampleFrame(sent, 1024 * 1024))) sent += 1;
  expect(sent).toBe(7);
  await b.until(() => b.frames.length === sent, 'b received all');
  const asSent = Array.from({ length: sent }, (_, round) => encodePeerFrame(sampleFrame(round, 1024 * 1024)));
  expect(b.frames.every(({ frame }, at) => Buffer.compare(encodePeerFrame(frame), asSent[at]!) === 0)).toBe(true);
  expect(a.network.send(b.self, sampleFrame(1, 1024 * 1024))).toBe(true);
  expect(a.network.send(b.self, sampleFrame(1, 5 * 1024 * 1024))).toBe(false);
});

// A log can contain a member with an invalid ID.
test.each(['1111111111', '12D3KooWBoBoBoBoBoBoBoBo', '/', ''])(
  'a member with the ID %j can be added and removed',
  async (id) => {
    const [a, b] = await startPair();
    const strange = asMemberId(id);
    const addresses = b.network.addresses();
    const signal = AbortSignal.timeout(10_000);
    for (const app of [a, b]) {
      app.memberships.set(strange, { type: 'member' });
      app.network.setMembers(new Map([[strange, addresses]]));
    }
    expect(a.network.send(strange, sampleFrame(1))).toBe(false);
    await expect(
      a.network.askForRepair({ member: strange, name: '', addresses }, 'c'.repeat(32), signal),
    ).rejects.toThrow(UnreachableError);
    for (const app of [a, b])
      app.memberships.set(strange, { type: 'removed', by: 'Ana', atMs: 0, index: asLogIndex(7) });
    makeMembers([a, b]);
    await waitUntilConnected([a, b]);
  },
);
