import { createServer, type Socket } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import type { Connection, MultiaddrConnection, PeerId, Stream } from '@libp2p/interface';
import { multiaddr } from '@multiformats/multiaddr';
import { afterEach, describe, expect, test } from 'vitest';
import { decodeJoinReply, encodeJoinAsk } from '../../../src/network/codec/frame-codec.ts';
import { FrameDecoder, joinFrames } from '../../../src/network/transport/framing.ts';
import { ConnectionLimiter, connectionLimits } from '../../../src/network/transport/connection-limiter.ts';
import { HelloProtocol } from '../../../src/network/discovery/hello-protocol.ts';
import type { Host } from '../../../src/network/transport/host.ts';
import { decodeInviteReply } from '../../../src/network/invite/invite-frame-codec.ts';
import { InviteProtocol } from '../../../src/network/invite/invite-protocol.ts';
import { JoinResponder } from '../../../src/network/join/join-responder.ts';
import { MisbehaviourReporter } from '../../../src/network/shared/misbehaviour-reporter.ts';
import { decodeReachAnswer, encodeReachAsk } from '../../../src/network/diagnosis/reach-codec.ts';
import { ReachProtocol } from '../../../src/network/diagnosis/reach-protocol.ts';
import { networkLimits, protocols } from '../../../src/network/protocols.ts';
import type { LocalMember } from '../../../src/network/types.ts';
import { asMemberId } from '../../../src/raft/types.ts';
import { startApp, stopAllApps } from '../support/apps.ts';
import { HostilePeer } from '../support/hostile-peer.ts';

/**
 * Pins every limit for strangers to a literal number, because nobody would notice in normal use if one became much
 * larger.
 */

const opened: OpenedStream[] = [];
afterEach(async () => {
  for (const stream of opened.splice(0)) stream.abort();
  await stopAllApps();
});

/** A fake stream whose other end is the test. */
class OpenedStream extends EventTarget {
  readonly protocol = protocols.join;
  readonly readBufferLength = 0;
  status = 'open';
  readonly #sent = new FrameDecoder(networkLimits.raftFrameBytes);
  readonly frames: Uint8Array[] = [];

  constructor() {
    super();
    opened.push(this);
  }
  get asStream(): Stream {
    return this as unknown as Stream;
  }
  send(data: Uint8Array): boolean {
    this.frames.push(...this.#sent.push(data));
    return true;
  }
  close(): Promise<void> {
    return Promise.resolve();
  }
  abort(): void {
    if (this.status === 'aborted') return;
    this.status = 'aborted';
    this.dispatchEvent(new Event('close'));
  }
  says(frame: Uint8Array): void {
    this.dispatchEvent(Object.assign(new Event('message'), { data: joinFrames([frame]) }));
  }
}

const notices = new MisbehaviourReporter({ onNotice: () => undefined });
const self = asMemberId('12D3KooWEyoppNCUx8Yx66oV9fJnriXwCcXwDDUA2kj6vnc6iDEp');
/** A fake connection with the properties that the limits use. */
const from = (peer: string, host: string): Connection =>
  ({ remotePeer: peer, remoteAddr: multiaddr(`/ip4/${host}/tcp/1`), direction: 'inbound' }) as unknown as Connection;
const never = <T>(): Promise<T> => new Promise(() => undefined);

const localMember = (membership: 'stranger' | 'member'): LocalMember => ({
  hello: () => ({ appVersion: '1', name: 'Ana', cluster: null }),
  membershipOf: () => ({ type: membership }),
  knows: () => membership === 'member',
  showsNamesTo: () => true,
  formerMembers: () => [],
  isSibling: () => false,
  admissionsFor: () => [],
});

type Handler = (stream: Stream, connection: Connection) => void;

/** Starts a protocol on a fake host and returns its handler. */
async function handlerOf(start: (host: Host) => { start(): Promise<void> }): Promise<Handler> {
  const handlers: Handler[] = [];
  const handle = (_protocol: unknown, handler: Handler): Promise<void> => {
    handlers.push(handler);
    return Promise.resolve();
  };
  await start({
    self,
    protocols,
    libp2p: { handle },
    addresses: () => [],
    dialAlone: never,
  } as unknown as Host).start();
  const [handler] = handlers;
  if (handler === undefined) throw new Error('it handles nothing');
  return handler;
}

interface Crowd {
  readonly peer: (n: number) => string;
  readonly host: (n: number) => string;
  /** If false, each peer leaves before the next one arrives. */
  readonly stays: boolean;
}
const onePeer: Crowd = { peer: () => 'mallory', host: () => '10.0.0.1', stays: false };
const oneHost: Crowd = { peer: (n) => `peer${n}`, host: () => '10.0.0.1', stays: false };
const everywhere: Crowd = { peer: (n) => `peer${n}`, host: (n) => `10.0.${n >> 7}.${n & 127}`, stays: false };

/**
 * Counts how many peers are accepted before the first rejection. This can slightly exceed the limit, because the rate
 * limits refill.
 */
async function admitted(handler: Handler, crowd: Crowd, isRejected: (stream: OpenedStream) => boolean) {
  for (let n = 0; n < 1_000; n += 1) {
    const stream = new OpenedStream();
    handler(stream.asStream, from(crowd.peer(n), crowd.host(n)));
    await turn();
    if (isRejected(stream)) return n;
    if (!crowd.stays) stream.abort();
    await turn();
  }
  return Infinity;
}
function expectAbout(count: number, limit: number): void {
  expect(count).toBeGreaterThanOrEqual(limit);
  expect(count).toBeLessThan(limit * 1.2 + 2);
}

describe('hellos are limited', () => {
  const admittedOf = async (crowd: Crowd): Promise<number> => {
    const handler = await handlerOf((host) => {
      const listener = { ownAddresses: () => [], onHello: () => undefined, onHelloUnsupported: () => undefined };
      return new HelloProtocol(host, localMember('stranger'), { onAdmissions: () => undefined }, notices, listener);
    });
    return await admitted(handler, crowd, ({ status }) => status === 'aborted');
  };

  test.each([
    ['to a burst of 30 per peer', onePeer, 30],
    ['to a burst of 300 per address', oneHost, 300],
  ])('%s', async (_claim, crowd, limit) => {
    const count = await admittedOf(crowd);
    // The per-address limit refills by 60 for every second that this test takes.
    expect(count).toBeGreaterThanOrEqual(limit);
    expect(count).toBeLessThan(2 * limit);
  });
});

describe('join requests are limited', () => {
  const admittedOf = async (crowd: Crowd, membership: 'stranger' | 'member', asks: boolean): Promise<number> => {
    const responder = new JoinResponder(
      { self, isAnnounced: false },
      localMember(membership),
      { onJoinRequest: never },
      notices,
    );
    const request = { clusterId: 'c', name: 'n', addresses: [], isRepair: false, commitment: new Uint8Array(32) };
    const handler: Handler = (stream, connection) => {
      void responder.serve(stream, connection);
      if (asks) (stream as unknown as OpenedStream).says(encodeJoinAsk(request));
    };
    return await admitted(handler, crowd, ({ frames: [frame] }) => {
      const reply = frame === undefined ? null : decodeJoinReply(frame);
      return reply?.type === 'answer' && reply.answer.type === 'unavailable' && reply.answer.reason === 'busy';
    });
  };

  test.each([
    ['to 8 strangers at a time', { ...everywhere, stays: true }, 'stranger', false, 8],
    ['to 6 at a time per address', { ...oneHost, stays: true }, 'stranger', false, 6],
    ['to 64 members at a time', { ...everywhere, stays: true }, 'member', false, 64],
    ['to a burst of 10 per peer', onePeer, 'stranger', false, 10],
    ['to a burst of 60 per address', oneHost, 'stranger', false, 60],
    ['to a burst of 120 in total', everywhere, 'stranger', false, 120],
    ['to 30 new verification codes per address', oneHost, 'stranger', true, 30],
    ['to 40 new verification codes in total', everywhere, 'stranger', true, 40],
  ] as const)('%s', async (_claim, crowd, membership, asks, limit) => {
    const count = await admittedOf(crowd, membership, asks);
    if (crowd.stays) expect(count).toBe(limit);
    else expectAbout(count, limit);
  });
});

describe('attempts to use an invite are limited', () => {
  const admittedOf = async (crowd: Crowd): Promise<number> => {
    const handler = await handlerOf((host) => new InviteProtocol(host, localMember('stranger'), null, notices));
    return await admitted(
      handler,
      crowd,
      ({ frames: [frame] }) => frame !== undefined && decodeInviteReply(frame).type === 'refused',
    );
  };

  test('to 120 newcomers at a time, and 40 per address', async () => {
    expect(await admittedOf({ ...everywhere, stays: true })).toBe(120);
    expect(await admittedOf({ ...oneHost, stays: true })).toBe(40);
  });

  test.each([
    ['to a burst of 10 per peer', onePeer, 10],
    ['to a burst of 80 per address', oneHost, 80],
  ])('%s', async (_claim, crowd, limit) => expectAbout(await admittedOf(crowd), limit));
});

describe('dial-back requests are limited', () => {
  /** Returns the outcome of one request, or null if it is still running. */
  const ask = (handler: Handler, peer: string, host: string, port: number) => {
    const stream = new OpenedStream();
    handler(stream.asStream, from(peer, host));
    stream.says(encodeReachAsk({ port }));
    return () => (stream.frames[0] === undefined ? null : decodeReachAnswer(stream.frames[0]).outcome);
  };
  const reachHandler = (): Promise<Handler> =>
    handlerOf((host) => new ReachProtocol(host, localMember('stranger'), notices));
  const closedPort = 1_025;
  const loopback = (n: number): string => `127.0.0.${n + 1}`;

  async function expectLimit({ peer, host }: Crowd, limit: number): Promise<void> {
    const handler = await reachHandler();
    for (let n = 0; ; n += 1) {
      const outcome = ask(handler, peer(n), host(n), closedPort);
      await expect.poll(outcome, { interval: 1 }).not.toBeNull();
      if (outcome() === 'busy') return expectAbout(n, limit);
      if (n > 1.2 * limit + 2) throw new Error(`dialed ${n} times`);
    }
  }

  test('to a burst of 4 per peer', () => expectLimit({ ...onePeer, host: () => loopback(0) }, 4));
  test('to a burst of 12 per address', () => expectLimit({ ...oneHost, host: () => loopback(0) }, 12));
  // On macOS, 127.0.0.1 is the only loopback address that answers.
  test('to a burst of 30 in total', { tags: 'linux' }, () => expectLimit({ ...everywhere, host: loopback }, 30));

  test('to 4 concurrent peers, with one request each', async () => {
    // Accepts connections and never completes a handshake.
    const sockets: Socket[] = [];
    const server = createServer((socket) => sockets.push(socket.on('error', () => undefined)));
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const address = server.address();
    if (address === null || typeof address === 'string') throw new Error('no port');
    const handler = await reachHandler();
    const first = ask(handler, 'peer0', '127.0.0.1', address.port);
    const again = ask(handler, 'peer0', '127.0.0.1', address.port);
    await expect.poll(again).toBe('busy');
    const others = [1, 2, 3].map((n) => ask(handler, `peer${n}`, '127.0.0.1', address.port));
    const fifth = ask(handler, 'peer4', '127.0.0.1', address.port);
    await expect.poll(fifth).toBe('busy');
    expect([first, ...others].map((outcome) => outcome())).toEqual([null, null, null, null]);
    for (const socket of sockets) socket.destroy();
    server.close();
  });
});

describe('the connection limiter', () => {
  const open: Connection[] = [];
  const limiterFor = (membership: 'stranger' | 'removed'): ConnectionLimiter => {
    open.length = 0;
    return new ConnectionLimiter({
      membershipOf: () =>
        ({ type: membership }) as ReturnType<ConstructorParameters<typeof ConnectionLimiter>[0]['membershipOf']>,
      connections: () => open,
      clock: () => 0,
    });
  };
  const incoming = (host: string): MultiaddrConnection =>
    Object.assign(new EventTarget(), {
      remoteAddr: multiaddr(`/ip4/${host}/tcp/1`),
    }) as unknown as MultiaddrConnection;
  const proves = (limiter: ConnectionLimiter, peer: string, host: string): boolean =>
    !limiter.denyInboundEncryptedConnection(peer as unknown as PeerId, incoming(host));
  const keep = (limiter: ConnectionLimiter, crowd: Crowd): number => {
    let n = 0;
    for (; n < 1_000 && proves(limiter, crowd.peer(n), crowd.host(n)); n += 1) {
      open.push(from(crowd.peer(n), crowd.host(n)));
    }
    return n;
  };

  test('limits the connections of all strangers, of one address, and of one peer', () => {
    expect(connectionLimits).toEqual({
      strangers: 150,
      perAddress: 32,
      perStranger: 4,
      perRemoved: 1,
      handshakes: 16,
      allHandshakes: 200,
    });
    expect(keep(limiterFor('stranger'), everywhere)).toBe(150);
    expect(keep(limiterFor('stranger'), oneHost)).toBe(32);
    expect(keep(limiterFor('stranger'), onePeer)).toBe(4);
    expect(keep(limiterFor('removed'), onePeer)).toBe(1);
  });

  test('allows a removed member a burst of four handshakes', () => {
    const limiter = limiterFor('removed');
    for (let n = 0; n < 4; n += 1) expect(proves(limiter, 'bo', '10.0.0.1')).toBe(true);
    expect(proves(limiter, 'bo', '10.0.0.1')).toBe(false);
  });

  test('allows an address 16 pending handshakes and 100 connections at once', () => {
    const limiter = limiterFor('stranger');
    const underWay = Array.from({ length: 17 }, () => incoming('10.0.0.1'));
    expect(underWay.map((connection) => limiter.denyInboundConnection(connection)).indexOf(true)).toBe(16);
    for (const connection of underWay) connection.dispatchEvent(new Event('close'));
    let more = 0;
    for (; more < 1_000; more += 1) {
      const connection = incoming('10.0.0.1');
      if (limiter.denyInboundConnection(connection)) break;
      connection.dispatchEvent(new Event('close'));
    }
    expect(16 + more).toBe(100);
  });

  test('allows a peer 150 streams at once and an address 300, and bans a peer beyond this', () => {
    const limiter = limiterFor('stranger');
    let closed = 0;
    const opens = (peer: string): ((stream: unknown) => void) => {
      const muxer: { onRemoteStream: (stream: unknown) => void } = { onRemoteStream: () => undefined };
      const abort = (): void => void (closed += 1);
      limiter.watch({ ...from(peer, '10.0.0.1'), muxer, abort } as unknown as Connection);
      return (stream) => muxer.onRemoteStream(stream);
    };
    const mallory = opens('mallory');
    const bo = opens('bo');
    const chen = opens('chen');
    for (let n = 0; n < 150; n += 1) mallory({});
    expect(closed).toBe(0);
    mallory({});
    expect(closed).toBe(1);
    expect(proves(limiter, 'mallory', '10.0.0.2')).toBe(false);
    // The ban also uses up part of the address's connection allowance.
    let connects = 0;
    for (; connects < 1_000; connects += 1) {
      const connection = incoming('10.0.0.1');
      if (limiter.denyInboundConnection(connection)) break;
      connection.dispatchEvent(new Event('close'));
    }
    expect(connects).toBe(50);
    for (let n = 0; n < 149; n += 1) bo({});
    expect(closed).toBe(1);
    chen({});
    chen({});
    expect(closed).toBe(2);
  });
});

test.each([
  ['hello', protocols.hello, 4],
  ['join', protocols.join, 2],
  ['invite', protocols.invite, 2],
  ['reach', protocols.reach, 2],
  ['echo', protocols.echo, 2],
])('%s limits the number of streams per connection', async (_name, protocol, limit) => {
  const app = await startApp();
  const mallory = await HostilePeer.start();
  try {
    const connection = await mallory.connect(app.network.addresses()[0]!);
    const streams: Stream[] = [];
    for (let n = 0; n <= limit; n += 1) {
      streams.push(await connection.newStream(protocol, { signal: AbortSignal.timeout(20_000) }));
    }
    // Unanswered streams time out after five seconds. Only the last one is rejected immediately.
    const last = streams.at(-1)!;
    if (last.status === 'open') await new Promise((resolve) => last.addEventListener('close', resolve, { once: true }));
    expect(streams.map(({ status }) => status).filter((status) => status === 'open')).toHaveLength(limit);
  } finally {
    await mallory.stop();
  }
});
