import { once } from 'node:events';
import net from 'node:net';
import type { Stream } from '@libp2p/interface';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { encodeRelayRequest, type RelayRequest } from '../../../src/network/relay/relay-codec.ts';
import { encodePeerFrame } from '../../../src/network/codec/frame-codec.ts';
import { RelayFallback } from '../../../src/network/peers/relay-fallback.ts';
import { exchangeFrames } from '../../../src/network/transport/framing.ts';
import { protocols } from '../../../src/network/protocols.ts';
import { asLogIndex } from '../../../src/raft/types.ts';
import {
  makeMembers,
  sampleFrame,
  startApp,
  startPair,
  stopAllApps,
  stopApp,
  waitUntilConnected,
} from '../support/apps.ts';
import type { App } from '../support/apps.ts';
import { HostilePeer } from '../support/hostile-peer.ts';

/** These ports cannot be dialled, as if they were behind NAT. */
const closedPorts = new Set<number>();
const sockets: net.Socket[] = [];
const hostilePeers: HostilePeer[] = [];

beforeEach(() => {
  const connect = net.connect;
  const connectUnlessClosed = (options: net.TcpNetConnectOpts): net.Socket => {
    const socket = closedPorts.has(options.port) ? new net.Socket() : connect(options);
    sockets.push(socket);
    return socket;
  };
  vi.spyOn(net, 'connect').mockImplementation(connectUnlessClosed as typeof connect);
});
afterEach(async () => {
  await Promise.all(hostilePeers.splice(0).map((peer) => peer.stop()));
  await stopAllApps();
  for (const socket of sockets.splice(0)) socket.destroy();
  closedPorts.clear();
  vi.restoreAllMocks();
});

const addressOf = ({ network }: App): string => network.addresses()[0]!;
const portOf = (app: App): number => Number(addressOf(app).split('/')[4]);

/** Starts two members that can reach each other only through relays. Ana has the smaller PeerId. */
async function keptApart(relayCount = 1): Promise<readonly [ana: App, bo: App, ...relays: [App, ...App[]]]> {
  const pair = await startPair();
  const relays = (await Promise.all(Array.from({ length: relayCount }, () => startApp()))) as [App, ...App[]];
  for (const app of pair) closedPorts.add(portOf(app));
  makeMembers([...pair, ...relays]);
  await waitUntilConnected([...pair, ...relays]);
  return [...pair, ...relays];
}

/** Returns a hostile member that has a raft stream with `neighbour`. */
async function hostileMember(neighbour: App, others: readonly App[]): Promise<HostilePeer> {
  const mallory = await HostilePeer.start([neighbour.self]);
  hostilePeers.push(mallory);
  for (const app of [neighbour, ...others]) app.memberships.set(mallory.self, { type: 'member' });
  neighbour.network.setMembers(new Map([mallory, ...others].map(({ self }) => [self, []])));
  expect(await mallory.openRaft(addressOf(neighbour))).not.toBeNull();
  return mallory;
}

/** Returns the stream if `asked` agrees, or null. */
async function ask(peer: HostilePeer, asked: App, request: RelayRequest | Uint8Array): Promise<Stream | null> {
  try {
    const stream = await (await peer.connect(addressOf(asked))).newStream(protocols.relay);
    const frame = request instanceof Uint8Array ? request : encodeRelayRequest(request);
    await exchangeFrames(stream, frame, 0, AbortSignal.timeout(20_000));
    return stream;
  } catch {
    return null;
  }
}

test('two members that cannot dial each other exchange frames through a third, until a direct route opens', async () => {
  const [ana, bo, shelf] = await keptApart();
  expect([ana.network.relayOf(bo.self), bo.network.relayOf(ana.self)]).toEqual([shelf.self, shelf.self]);
  expect(ana.network.relayOf(shelf.self)).toBeNull();

  const frames = [0, 1024 * 1024, 10, 2 * 1024 * 1024, 0].map((bytes, round) => sampleFrame(round, bytes));
  const bytesOf = (all: typeof frames): Buffer => Buffer.concat(all.map(encodePeerFrame));
  for (const frame of frames) expect(ana.network.send(bo.self, frame) && bo.network.send(ana.self, frame)).toBe(true);
  for (const app of [ana, bo]) {
    await app.until(() => app.frames.length === frames.length, 'all frames arrived');
    expect(bytesOf(app.frames.map(({ frame }) => frame)).equals(bytesOf(frames))).toBe(true);
  }
  expect(shelf.frames).toEqual([]);

  closedPorts.clear();
  // A hello makes Ana dial sooner.
  bo.info = { ...bo.info, name: 'Bo in the office' };
  bo.network.announce();
  const isDirect = (app: App, other: App): boolean =>
    app.network.isConnected(other.self) && app.network.relayOf(other.self) === null;
  await ana.until(() => isDirect(ana, bo), 'Ana has a direct stream');
  await bo.until(() => isDirect(bo, ana), 'Bo has a direct stream');
  expect([...ana.notices, ...bo.notices, ...shelf.notices]).toEqual([]);
});

test('a relay replaces a silently cut stream before the stream times out', async () => {
  const [ana, bo] = await startPair();
  makeMembers([ana, bo]);
  await waitUntilConnected([ana, bo]);
  const direct = [...sockets];
  const shelf = await startApp();
  makeMembers([ana, bo, shelf]);
  await waitUntilConnected([ana, bo, shelf]);

  // Disable the relay search that only starts once the stream has closed.
  vi.spyOn(RelayFallback.prototype, 'dialing').mockReturnValue();
  for (const app of [ana, bo]) closedPorts.add(portOf(app));
  for (const socket of direct) socket.removeAllListeners('data').cork();
  await ana.until(() => ana.network.relayOf(bo.self) === shelf.self, 'Shelf carries');
});

test('a removed member is not relayed any more, even if the other end has not heard of the removal', async () => {
  const [ana, bo, shelf] = await keptApart();
  shelf.memberships.set(ana.self, { type: 'removed', by: 'Bo', atMs: 0, index: asLogIndex(7) });
  shelf.network.setMembers(new Map([[bo.self, []]]));
  await bo.until(() => !bo.network.isConnected(ana.self), 'Bo has lost Ana');
});

test('another relay takes over when the first one stops', async () => {
  const [ana, bo, ...relays] = await keptApart(2);
  const first = relays.find(({ self }) => self === ana.network.relayOf(bo.self))!;
  const second = relays.find((relay) => relay !== first)!;
  await stopApp(first);
  await bo.until(() => bo.network.relayOf(ana.self) === second.self, 'the second one carries');
});

test('a relay serves only members, and only towards members', async () => {
  const [bo, shelf] = await startPair();
  makeMembers([bo, shelf]);
  await waitUntilConnected([bo, shelf]);
  const toBo = { type: 'to', member: bo.self } as const;

  const stranger = await HostilePeer.start();
  hostilePeers.push(stranger);
  expect(await ask(stranger, shelf, toBo)).toBeNull();
  expect(shelf.notices).toMatchObject([{ type: 'stranger-refused', peer: stranger.self }]);

  const mallory = await hostileMember(shelf, [bo]);
  expect(await ask(mallory, shelf, toBo)).not.toBeNull();
  expect(await ask(mallory, shelf, { type: 'to', member: stranger.self })).toBeNull();
  expect(await ask(mallory, shelf, { type: 'from', member: stranger.self })).toBeNull();
  expect(await ask(mallory, shelf, Uint8Array.of(255, 255))).toBeNull();
  expect(shelf.notices.at(-1)).toMatchObject({ type: 'bad-frame', peer: mallory.self });

  for (const app of [bo, shelf]) {
    app.memberships.set(mallory.self, { type: 'removed', by: 'Bo', atMs: 0, index: asLogIndex(7) });
    expect(await ask(mallory, shelf, toBo)).toBeNull();
    app.memberships.set(mallory.self, { type: 'member' });
  }
});

test('a member has at most one relayed stream to another, and a newer one closes the older', async () => {
  const [bo, shelf] = await startPair();
  makeMembers([bo, shelf]);
  await waitUntilConnected([bo, shelf]);
  const mallory = await hostileMember(shelf, [bo]);
  const older = (await ask(mallory, shelf, { type: 'to', member: bo.self }))!;
  const closed = once(older, 'close');
  const newer = await ask(mallory, shelf, { type: 'to', member: bo.self });
  expect([older.status, newer?.status]).toEqual(['reset', 'open']);
  await closed;
});
