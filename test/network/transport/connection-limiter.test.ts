import type { Connection, Stream } from '@libp2p/interface';
import { multiaddr } from '@multiformats/multiaddr';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { ConnectionLimiter, connectionLimits } from '../../../src/network/transport/connection-limiter.ts';
import { protocols } from '../../../src/network/protocols.ts';
import { asLogIndex } from '../../../src/raft/types.ts';
import { startApp, stopAllApps, type App } from '../support/apps.ts';
import { HostilePeer } from '../support/hostile-peer.ts';

let app: App;
let mallory: HostilePeer;

beforeEach(async () => {
  app = await startApp({ name: 'victim' });
  mallory = await HostilePeer.start();
});
afterEach(async () => {
  await mallory.stop();
  await stopAllApps();
});

/**
 * Returns whether a new connection is accepted. Opens a stream to find out, because a rejected connection briefly looks
 * open.
 */
async function connects(): Promise<boolean> {
  try {
    const connection = await mallory.connect(app.network.addresses()[0]!, { fresh: true });
    await connection.newStream(protocols.hello, { signal: AbortSignal.timeout(20_000) }).then(close);
    return true;
  } catch {
    return false;
  }
}
const close = (stream: Stream): void => stream.abort(new Error('enough'));
const countConnections = async (attempts: number): Promise<number> => {
  let count = 0;
  for (let attempt = 0; attempt < attempts; attempt += 1) if (await connects()) count += 1;
  return count;
};

describe('the number of connections', () => {
  test('from a stranger is limited', async () => {
    expect(await countConnections(8)).toBe(connectionLimits.perStranger);
  });

  test('from a removed member is limited more tightly, but still lets it learn of its removal', async () => {
    const removed = { type: 'removed', by: 'Ada', atMs: 1, index: asLogIndex(1) } as const;
    app.memberships.set(mallory.self, removed);
    expect(await countConnections(3)).toBe(connectionLimits.perRemoved);
    expect((await mallory.hello(app.network.addresses()[0]!)).membership).toEqual(removed);
  });

  test('from a member is unlimited', async () => {
    app.memberships.set(mallory.self, { type: 'member' });
    expect(await countConnections(8)).toBe(8);
  });
});

test('a removed member learns about the removal at once, and its raft stream is closed', async () => {
  const other = await startApp({ name: 'other' });
  for (const [one, peer] of [
    [app, other],
    [other, app],
  ] as const) {
    one.memberships.set(peer.self, { type: 'member' });
    one.network.setMembers(new Map([[peer.self, peer.network.addresses()]]));
  }
  await other.until(() => other.connected.includes(app.self), 'they are connected');
  const removed = { type: 'removed', by: 'Ada', atMs: 1, index: asLogIndex(1) } as const;
  app.memberships.set(other.self, removed);
  app.network.setMembers(new Map());
  await other.until(() => other.disconnected.includes(app.self), 'the stream is closed');
  await other.until(() => other.removals.length > 0, 'it is told');
  expect(other.removals[0]).toEqual({ peer: app.self, removal: removed });
});

test('a stranger that opens too many streams is disconnected and banned for a while', async () => {
  const connection = await mallory.connect(app.network.addresses()[0]!);
  let opened = 0;
  const opening = async (): Promise<void> => {
    for (; opened < 1_000 && connection.status === 'open'; opened += 1) {
      close(await connection.newStream(protocols.hello, { signal: AbortSignal.timeout(20_000) }));
    }
  };
  await opening().catch(() => undefined);
  expect(opened).toBeGreaterThan(100);
  expect(opened).toBeLessThan(400);
  expect(await connects()).toBe(false);
  const other = await startApp({ name: 'other' });
  const found = await other.network.hello(app.network.addresses()[0]!, new AbortController().signal);
  expect(found.name).toBe('victim');
});

test('only idle connections from strangers are closed', () => {
  const closed: string[] = [];
  const connection = (remotePeer: string, streams: readonly unknown[]): Connection => {
    const abort = (): void => void closed.push(remotePeer);
    const remoteAddr = multiaddr('/ip4/10.0.0.7/tcp/1');
    const muxer = { onRemoteStream: () => undefined };
    return { direction: 'inbound', remotePeer, remoteAddr, streams, abort, muxer } as unknown as Connection;
  };
  const greeting = connection('says hello', []);
  const open = [greeting, connection('idle', []), connection('busy', [{}]), connection('member', [])];
  const limiter = new ConnectionLimiter({
    membershipOf: (peer) => ({ type: String(peer) === 'member' ? 'member' : 'stranger' }),
    connections: () => open,
    clock: () => 0,
  });
  for (let nowMs = 0; nowMs <= 30_000; nowMs += 1_000) limiter.closeIdle(nowMs);
  expect(closed).toEqual([]);
  limiter.watch(greeting);
  (greeting as unknown as { muxer: { onRemoteStream(): void } }).muxer.onRemoteStream();
  limiter.closeIdle(31_000);
  expect(closed).toEqual(['idle']);
});
