import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { privateKeyFromProtobuf } from '@libp2p/crypto/keys';
import type { Stream } from '@libp2p/interface';
import { expect, it, onTestFinished, vi } from 'vitest';
import { encodeHello, encodeJoinAsk, encodeJoinReveal, nonceBytes } from '../../../src/network/codec/frame-codec.ts';
import { encodeReachAsk } from '../../../src/network/diagnosis/reach-codec.ts';
import { encodeInviteHello, encodeInviteProof } from '../../../src/network/invite/invite-frame-codec.ts';
import { inviteBytes } from '../../../src/network/invite/invite-proof.ts';
import { commitmentTo } from '../../../src/network/join/verification-code.ts';
import { networkLimits, protocols } from '../../../src/network/protocols.ts';
import { joinFrames } from '../../../src/network/transport/framing.ts';
import { asMemberId } from '../../../src/raft/types.ts';
import { HostilePeer } from '../../network/support/hostile-peer.ts';
import { addressOf, idOf, Laptops, type MemberProcess } from '../../support/members/harness.ts';
import { writeNote } from '../../support/members/notes.ts';
import { step } from '../../support/story.ts';

const marker = 'Marker';
const publicProtocols = ['hello', 'join', 'invite', 'reach', 'echo'];

it('no protocol gives a stranger any text that a person has typed, until someone chooses Invite', async () => {
  const laptops = new Laptops();
  onTestFinished(() => laptops.close());
  let ana = await laptops.start({ name: `${marker} Ana` });
  await ana.call('create', { clusterName: `${marker} group` });
  const others = await Promise.all(['Bo', 'Chen'].map((name) => laptops.start({ name: `${marker} ${name}` })));
  const [bo, chen] = others as [MemberProcess, MemberProcess];
  for (const other of others) await other.call('joinByInvite', { link: (await ana.call('createInvite', {})).link });
  await ana.until('all vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 3);
  for (const member of [ana, ...others]) await member.call('setLabel', { label: `${marker} label` });
  await writeNote(ana, `${marker} title`, `${marker} text`);
  await ana.end('SIGKILL');
  ana = await laptops.restart(ana);
  const stranger = await HostilePeer.listening();
  onTestFinished(() => stranger.stop());

  await step('a laptop without a group', async () => {
    const lone = await laptops.start({ name: `${marker} Dee` });
    expect(await receivedBy(stranger, lone)).not.toContain(marker);
  });
  await step('a member, which declines the request', async () => {
    await ana.call('createInvite', { room: true, timeoutMs: 60_000 });
    const received = await receivedBy(stranger, ana);
    expect(received).toContain(ana.status.cluster?.id);
    expect(received).not.toContain(marker);
  });
  await step('a member that has removed the stranger', async () => {
    await chen.end('SIGKILL');
    await ana.call('remove', { members: [idOf(chen)], timeoutMs: 60_000 });
    expect(await receivedBy(await successorOf(chen), ana)).not.toContain(marker);
  });
  await step('a member that has recovered, and has blocked the stranger', async () => {
    await ana.until('both vote', ({ cluster }) => cluster?.members.filter(({ vote }) => vote).length === 2);
    await bo.end('SIGKILL');
    await ana.until('the majority is lost', ({ cluster }) => cluster?.lostMajority !== null);
    await ana.call('recover', { clusterName: `${marker} group`, lost: [idOf(bo)] });
    await ana.until('it is recorded', ({ cluster }) => cluster?.recovery !== null);
    expect(await receivedBy(await successorOf(bo), ana)).not.toContain(marker);
  });
  await step('a member that is inviting shows names, but no label or note', async () => {
    await ana.call('showNames', {});
    const shown = (await receivedBy(stranger, ana)).match(/Marker (?:Ana|group|label|title|text)/g);
    expect(new Set(shown)).toEqual(new Set([`${marker} Ana`, `${marker} group`]));
  });
});

/** Returns a peer with the identity of a member that has ended. */
async function successorOf({ dataDirectory }: MemberProcess): Promise<HostilePeer> {
  const [, key = ''] = (await readFile(join(dataDirectory, 'identity.key'), 'latin1')).split('\n');
  const peer = await HostilePeer.withKey(privateKeyFromProtobuf(Buffer.from(key, 'base64')), ['/ip4/127.0.0.1/tcp/0']);
  onTestFinished(() => peer.stop());
  return peer;
}

/** Returns every byte that `member` sends to `peer`, after decryption, whichever of them opens the stream. */
async function receivedBy(peer: HostilePeer, member: MemberProcess): Promise<string> {
  const received: string[] = [];
  const record = (stream: Stream): void =>
    stream.addEventListener('message', ({ data }) => received.push(Buffer.from(data.subarray()).toString()));
  for (const protocol of Object.values(protocols)) await peer.libp2p.handle(protocol, record, { force: true });

  // The network page makes the member say hello first.
  const address = peer.libp2p.getMultiaddrs()[0]!.toString();
  const test = member.call('testPeer', { address });
  await expect.poll(() => received.length).toBeGreaterThan(0);
  await member.call('cancelTest', { target: address });
  await Promise.allSettled([test]);

  const { cluster, invites } = await member.now();
  const openings = openingsFor(peer, member, cluster?.id ?? '', invites[0]?.invite ?? '0'.repeat(32));
  for (const [protocol, conversations] of Object.entries(openings))
    for (const frames of conversations) {
      const before = received.length;
      const stream = await openStream(peer, member, protocols[protocol as keyof typeof protocols]);
      record(stream);
      if (stream.status === 'open') stream.send(joinFrames(frames));
      if (frames === openings.join[0] && cluster !== null) {
        await member.until('the request arrives', ({ joinRequests }) => joinRequests.length === 1);
        await member.call('refuse', { member: peer.self, timeoutMs: 60_000 });
      }
      await expect.poll(() => stream.status !== 'open' || stream.remoteWriteStatus === 'closed').toBe(true);
      stream.abort(new Error('done'));
      if (publicProtocols.includes(protocol)) expect(received.length, `answers on ${protocol}`).toBeGreaterThan(before);
    }
  return received.join('');
}

/** Retries, because a member limits how often a stranger may connect. */
function openStream(peer: HostilePeer, member: MemberProcess, protocol: string): Promise<Stream> {
  const open = async (): Promise<Stream> => (await peer.connect(addressOf(member))).newStream(protocol);
  return vi.waitFor(open, { timeout: 45_000, interval: 500 });
}

/** The frames that a laptop would send on each protocol. A new protocol does not compile without a row. */
function openingsFor({ self, libp2p }: HostilePeer, member: MemberProcess, clusterId: string, invite: string) {
  const hello = (cluster: { id: string; name: string; memberCount: number } | null): Uint8Array[] => [
    encodeHello({
      info: { appVersion: '1', name: '', cluster },
      addresses: [],
      admissions: [],
      membership: { type: 'stranger' },
    }),
  ];
  const nonce = randomBytes(nonceBytes);
  const commitment = commitmentTo(nonce, 'asker', { clusterId, asker: self, member: asMemberId(idOf(member)) });
  const asker = { name: 'Stranger', addresses: [] };
  const anything = [[Uint8Array.of(0)]];
  return {
    hello: [hello(null), hello({ id: clusterId, name: '', memberCount: 2 })],
    join: [
      [encodeJoinAsk({ ...asker, clusterId, isRepair: false, commitment }), encodeJoinReveal(nonce)],
      [encodeJoinAsk({ ...asker, clusterId, isRepair: true, commitment: null })],
    ],
    invite: [
      [
        encodeInviteHello({ inviteId: Buffer.from(invite, 'hex'), nonce: randomBytes(inviteBytes.nonce) }),
        encodeInviteProof({ ...asker, signature: randomBytes(inviteBytes.signature) }),
      ],
    ],
    reach: [[encodeReachAsk({ port: Number(libp2p.getMultiaddrs()[0]!.getComponents()[1]!.value) })]],
    echo: [[new Uint8Array(networkLimits.publicFrameBytes)]],
    raft: anything,
    snapshot: anything,
    trace: anything,
    image: anything,
    neighbours: anything,
    relay: anything,
  } satisfies Record<keyof typeof protocols, Uint8Array[][]>;
}
