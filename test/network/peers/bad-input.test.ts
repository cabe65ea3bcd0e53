/** A peer can send anything: the app continues, reports the peer, and serves others. The peer is a plain libp2p host. */
import { noise } from '@chainsafe/libp2p-noise';
import { privateKeyFromProtobuf } from '@libp2p/crypto/keys';
import type { Libp2p, Stream } from '@libp2p/interface';
import { tcp } from '@libp2p/tcp';
import { yamux } from '@libp2p/yamux';
import { multiaddr } from '@multiformats/multiaddr';
import { createLibp2p } from 'libp2p';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { encodeHello, encodePeerFrame } from '../../../src/network/codec/frame-codec.ts';
import { joinFrames } from '../../../src/network/transport/framing.ts';
import { networkLimits, protocols } from '../../../src/network/protocols.ts';
import { asMemberId } from '../../../src/raft/types.ts';
import type { App } from '../support/apps.ts';
import { newKey, makeMembers, sampleFrame, startApp, stopAllApps, waitUntilConnected } from '../support/apps.ts';

const never = new AbortController().signal;
let app: App;
let rogue: Libp2p;

/** The rogue has the smaller PeerId, so that it opens the raft stream. */
beforeEach(async () => {
  app = await startApp({ name: 'victim' });
  for (;;) {
    rogue = await createLibp2p({
      privateKey: privateKeyFromProtobuf(await newKey()),
      transports: [tcp()],
      connectionEncrypters: [noise()],
      streamMuxers: [yamux()],
    });
    if (rogue.peerId.toString() < app.self) break;
    await rogue.stop();
  }
});
afterEach(async () => {
  await rogue.stop();
  await stopAllApps();
});

const rogueId = () => asMemberId(rogue.peerId.toString());
async function open(protocol: string): Promise<Stream> {
  const connection = await rogue.dial(multiaddr(app.network.addresses()[0]));
  return connection.newStream(protocol);
}
function closed(stream: Stream): Promise<void> {
  if (stream.status !== 'open' && stream.status !== 'closing') return Promise.resolve();
  return new Promise((resolve) => stream.addEventListener('close', () => resolve()));
}
async function stillServes(): Promise<void> {
  const other = await startApp({ name: 'other' });
  expect((await other.network.hello(app.network.addresses()[0]!, never)).name).toBe('victim');
  makeMembers([app, other]);
  await waitUntilConnected([app, other]);
  other.network.send(app.self, sampleFrame(1));
  await app.until(() => app.frames.some(({ from }) => from === other.self), 'a frame of another member arrives');
}
function letIn(): void {
  app.memberships.set(rogueId(), { type: 'member' });
  app.network.setMembers(new Map([[rogueId(), []]]));
}

const oversized = (limit: number): Uint8Array => {
  const header = new Uint8Array(64);
  new DataView(header.buffer).setUint32(0, limit + 1);
  return header;
};
const garbage = Uint8Array.from({ length: 5_000 }, (_, at) => (at * 7919 + 13) % 256);
const cutShort = joinFrames([new Uint8Array(100).fill(1)]).subarray(0, 50);
const notAMessage = joinFrames([new Uint8Array(100).fill(0xff)]);

const attacks = [
  { name: 'garbage', bytes: () => garbage, detail: 'above the limit' },
  { name: 'an oversized frame', bytes: oversized, detail: 'above the limit' },
  { name: 'a truncated frame', bytes: () => cutShort, detail: 'cut short' },
  { name: 'an undecodable frame', bytes: () => notAMessage, detail: 'damaged' },
];

describe.each([
  { protocol: protocols.hello, limit: networkLimits.publicFrameBytes },
  { protocol: protocols.join, limit: networkLimits.publicFrameBytes },
  { protocol: protocols.raft, limit: networkLimits.raftFrameBytes },
  { protocol: protocols.snapshot, limit: networkLimits.snapshotFrameBytes },
  { protocol: protocols.image, limit: networkLimits.requestFrameBytes },
  { protocol: protocols.trace, limit: networkLimits.requestFrameBytes },
])('on $protocol', ({ protocol, limit }) => {
  test.each(attacks)('$name is rejected and reported, and other peers are still served', async ({ bytes, detail }) => {
    letIn();
    const stream = await open(protocol);
    stream.addEventListener('message', () => undefined);
    stream.send(bytes(limit));
    void stream.close().catch(() => undefined);
    await closed(stream);
    await app.until(() => app.notices.length > 0, 'a notice');
    expect(app.notices[0]).toMatchObject({ type: 'bad-frame', peer: rogueId() });
    expect(app.notices[0]!.detail).toContain(detail);
    expect(app.frames).toEqual([]);
    await stillServes();
  });
});

test.each(Object.values(protocols))(
  'on %s, a reset stream or a broken connection causes no notice',
  async (protocol) => {
    letIn();
    (await open(protocol)).abort(new Error('closed the lid'));
    for (const goAway of [
      (stream: Stream) => stream.abort(new Error('closed the lid')),
      () => rogue.getConnections().forEach((connection) => connection.abort(new Error('out of reach'))),
    ]) {
      for (const connection of rogue.getConnections()) await connection.close();
      const stream = await open(protocol);
      // The protocols for neighbours have already reset the stream.
      if (stream.status === 'open') stream.send(cutShort);
      goAway(stream);
    }
    await stillServes();
    expect(app.notices).toEqual([]);
  },
);

test.each([{ protocol: protocols.raft }, { protocol: protocols.snapshot }, { protocol: protocols.trace }])(
  'a stranger that opens $protocol is rejected and reported once',
  async ({ protocol }) => {
    for (let attempt = 0; attempt < 10; attempt += 1) {
      const stream = await open(protocol);
      await closed(stream);
    }
    expect(app.notices[0]).toMatchObject({ type: 'stranger-refused', peer: rogueId() });
    expect(app.notices.length).toBeLessThanOrEqual(3);
    expect(app.connected).toEqual([]);
    await stillServes();
  },
);

test('a stranger cannot deliver a frame', async () => {
  const stream = await open(protocols.raft);
  try {
    stream.send(joinFrames([encodePeerFrame(sampleFrame(1))]));
  } catch {
    // The stream is already reset.
  }
  await closed(stream);
  await stillServes();
  expect(app.frames.every(({ from }) => from !== rogueId())).toBe(true);
});

test('a second stream from a member replaces the first', async () => {
  letIn();
  const first = await open(protocols.raft);
  await app.until(() => app.connected.length === 1, 'the first is open');
  const second = await open(protocols.raft);
  await closed(first);
  await app.until(() => app.connected.length === 2, 'the second is open');
  second.send(joinFrames([encodePeerFrame(sampleFrame(5))]));
  await app.until(() => app.frames.length === 1, 'a frame on the second arrives');
  expect(app.disconnected).toEqual([rogueId()]);
});

test('an unfinished hello times out and delays nobody', async () => {
  const stream = await open(protocols.hello);
  stream.send(cutShort);
  await stillServes();
  await closed(stream);
});

test('a burst of a hundred hellos is rate-limited, so that most are rejected', async () => {
  const connection = await rogue.dial(multiaddr(app.network.addresses()[0]));
  const info = { appVersion: '1', name: 'rogue', cluster: null };
  let answered = 0;
  for (let hello = 0; hello < 100; hello += 1) {
    const stream = await connection.newStream(protocols.hello);
    stream.addEventListener('message', () => (answered += 1));
    try {
      stream.send(joinFrames([encodeHello({ info, addresses: [], admissions: [], membership: { type: 'stranger' } })]));
      void stream.close().catch(() => undefined);
    } catch {
      // The stream is already reset.
    }
    await closed(stream);
  }
  expect(answered).toBeGreaterThan(10);
  expect(answered).toBeLessThan(50);
  await stillServes();
});

test.each([
  { name: 'garbage', reply: joinFrames([garbage]) },
  { name: 'an oversized frame', reply: joinFrames([new Uint8Array(networkLimits.publicFrameBytes + 1)]) },
  {
    name: 'an overlong name',
    reply: joinFrames([
      encodeHello({
        admissions: [],
        info: { appVersion: '1', name: 'x'.repeat(200), cluster: null },
        addresses: [],
        membership: { type: 'stranger' },
      }),
    ]),
  },
])('$name in response to our hello fails only that hello', async ({ reply }) => {
  await rogue.handle(protocols.hello, (stream) => {
    stream.addEventListener('message', () => undefined);
    stream.send(reply);
    void stream.close().catch(() => undefined);
  });
  await rogue.dial(multiaddr(app.network.addresses()[0]));
  app.network.setMembers(new Map([[rogueId(), []]]));
  await stillServes();
  expect(app.nearby.every(({ peer }) => peer !== rogueId())).toBe(true);
});
