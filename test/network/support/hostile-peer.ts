/** A peer that can break every protocol: it sends any frames over libp2p. Its attacks resolve whatever the victim does. */
import { randomBytes } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { noise } from '@chainsafe/libp2p-noise';
import { privateKeyFromProtobuf } from '@libp2p/crypto/keys';
import type { Connection, PrivateKey, Stream } from '@libp2p/interface';
import { tcp } from '@libp2p/tcp';
import { yamux } from '@libp2p/yamux';
import { multiaddr } from '@multiformats/multiaddr';
import { createLibp2p, type Libp2p } from 'libp2p';
import {
  decodeHello,
  decodeJoinReply,
  encodeHello,
  encodeJoinAsk,
  encodeJoinReveal,
  encodePeerFrame,
  type HelloMessage,
} from '../../../src/network/codec/frame-codec.ts';
import { FrameConversation } from '../../../src/network/transport/frame-conversation.ts';
import { joinFrames } from '../../../src/network/transport/framing.ts';
import { commitmentTo } from '../../../src/network/join/verification-code.ts';
import { nonceBytes } from '../../../src/network/codec/frame-codec.ts';
import { networkLimits, protocols } from '../../../src/network/protocols.ts';
import type { HelloInfo, JoinAnswer, PeerFrame, MembershipStatus } from '../../../src/network/types.ts';
import { asMemberId, type MemberId } from '../../../src/raft/types.ts';
import { newKey } from './apps.ts';

/** Result of a request. */
export type Outcome = JoinAnswer | 'closed';

export class HostilePeer {
  readonly libp2p: Libp2p;
  readonly self: MemberId;

  private constructor(libp2p: Libp2p) {
    this.libp2p = libp2p;
    this.self = asMemberId(libp2p.peerId.toString());
  }

  /** @param below PeerIds that this peer's ID must sort before, so that it is the one to open the raft streams */
  static async start(below: readonly string[] = []): Promise<HostilePeer> {
    for (;;) {
      const key = privateKeyFromProtobuf(await newKey());
      const peer = await HostilePeer.withKey(key);
      if (below.every((other) => peer.self < other)) return peer;
      await peer.stop();
    }
  }

  /** Also accepts connections. Supports only protocols that the test adds to `libp2p`. `wanted` selects the PeerId. */
  static async listening(wanted: (self: MemberId) => boolean = () => true): Promise<HostilePeer> {
    for (;;) {
      const peer = await HostilePeer.withKey(privateKeyFromProtobuf(await newKey()), ['/ip4/127.0.0.1/tcp/0']);
      if (wanted(peer.self)) return peer;
      await peer.stop();
    }
  }

  static async withKey(privateKey: PrivateKey, listen: string[] = []): Promise<HostilePeer> {
    const libp2p = await createLibp2p({
      privateKey,
      addresses: { listen },
      transports: [tcp()],
      connectionEncrypters: [noise()],
      streamMuxers: [yamux()],
      connectionMonitor: { enabled: false },
    });
    return new HostilePeer(libp2p);
  }

  async stop(): Promise<void> {
    for (const connection of this.libp2p.getConnections()) connection.abort(new Error('stopped'));
    await this.libp2p.stop();
  }

  async connect(address: string, { fresh = false } = {}): Promise<Connection> {
    return await this.libp2p.dial(multiaddr(address), { force: fresh, signal: AbortSignal.timeout(20_000) });
  }

  // Valid behaviour

  async hello(
    address: string,
    addresses: readonly string[] = [],
    membership: MembershipStatus = { type: 'stranger' },
    cluster: HelloInfo['cluster'] = null,
  ): Promise<HelloMessage> {
    const conversation = await this.#open(address, protocols.hello);
    conversation.send(
      encodeHello({
        info: { appVersion: '1', name: 'Mallory', cluster },
        addresses,
        admissions: [],
        membership,
      }),
    );
    return decodeHello(await conversation.next(AbortSignal.timeout(20_000)));
  }

  /** Sends a normal join request, and appends the frames it sends to `recorded`. */
  async ask(address: string, clusterId: string, recorded: Uint8Array[] = []): Promise<Outcome> {
    try {
      const connection = await this.connect(address);
      const member = asMemberId(connection.remotePeer.toString());
      const conversation = await this.#open(address, protocols.join);
      const nonce = randomBytes(nonceBytes);
      const commitment = commitmentTo(nonce, 'asker', { clusterId, asker: this.self, member });
      const ask = encodeJoinAsk({ clusterId, name: 'Mallory', addresses: [], isRepair: false, commitment });
      const reveal = encodeJoinReveal(nonce);
      recorded.push(ask, reveal);
      return await this.#say(conversation, [ask, reveal]);
    } catch {
      return 'closed';
    }
  }

  // Attacks

  /** Replays frames of another peer. */
  async replay(address: string, frames: readonly Uint8Array[]): Promise<Outcome> {
    try {
      return await this.#say(await this.#open(address, protocols.join), frames);
    } catch {
      return 'closed';
    }
  }

  /** Sends many requests, `width` at a time, on as many connections as possible. */
  async flood(address: string, clusterId: string, requests: number, width: number): Promise<void> {
    let left = requests;
    const work = async (lane: number): Promise<void> => {
      while (left > 0) {
        left -= 1;
        const protocol = left % 2 === 0 ? protocols.hello : protocols.join;
        try {
          const connection = await this.connect(address, { fresh: lane < 8 && left % 500 === 0 });
          const stream = await connection.newStream(protocol, { signal: AbortSignal.timeout(500) });
          const request = { clusterId, name: 'Mallory', addresses: [], isRepair: left % 2 === 0, commitment: null };
          stream.send(joinFrames([protocol === protocols.hello ? someHello : encodeJoinAsk(request)]));
          stream.abort(new Error('next'));
        } catch {
          await delay(1); // rejected: continue with the next request
        }
      }
    };
    await Promise.all(Array.from({ length: width }, (_, lane) => work(lane)));
  }

  /** Announces a frame of this length, and sends data until the victim closes the stream. */
  async sendHuge(address: string, protocol: string, length: number): Promise<void> {
    await this.#write(address, protocol, async (stream) => {
      const header = new Uint8Array(4);
      new DataView(header.buffer).setUint32(0, length);
      stream.send(header);
      for (let sent = 0; sent < length && stream.status === 'open'; sent += 65_536) {
        stream.send(new Uint8Array(65_536));
        await delay(0);
      }
    });
  }

  /** Trickles a frame one byte at a time for `forMs`. */
  async sendSlowly(address: string, protocol: string, forMs: number): Promise<void> {
    await this.#write(address, protocol, async (stream) => {
      stream.send(new Uint8Array([0, 0, 16, 0]));
      const deadlineMs = performance.now() + forMs;
      while (stream.status === 'open' && performance.now() < deadlineMs) {
        stream.send(new Uint8Array(1));
        await delay(50);
      }
    });
  }

  /** Opens a stream, and sends nothing for `forMs`. */
  async sitIn(address: string, protocol: string, forMs: number): Promise<void> {
    await this.#write(address, protocol, () => delay(forMs));
  }

  /** Opens the raft stream. Returns null if the victim rejects it. */
  async openRaft(address: string): Promise<Stream | null> {
    try {
      const stream = await (await this.connect(address)).newStream(protocols.raft);
      const received: Uint8Array[] = [];
      stream.addEventListener('message', ({ data }) => void received.push(data.subarray()));
      for (let waited = 0; received.length === 0 && stream.status === 'open' && waited < 20_000; waited += 20) {
        await delay(20);
      }
      return received.length > 0 ? stream : null;
    } catch {
      return null;
    }
  }

  /** Returns false if the stream is closed. */
  sendFrame(stream: Stream, frame: PeerFrame): boolean {
    try {
      stream.send(joinFrames([encodePeerFrame(frame)]));
      return stream.status === 'open';
    } catch {
      return false;
    }
  }

  async #open(address: string, protocol: string): Promise<FrameConversation> {
    const connection = await this.connect(address);
    const stream = await connection.newStream(protocol, { signal: AbortSignal.timeout(20_000) });
    return new FrameConversation(stream, networkLimits.publicFrameBytes);
  }

  /** Sends each frame after the reply to the previous one, until there is an answer. */
  async #say(conversation: FrameConversation, frames: readonly Uint8Array[]): Promise<Outcome> {
    for (const frame of frames) {
      conversation.send(frame);
      const reply = decodeJoinReply(await conversation.next(AbortSignal.timeout(20_000)));
      if (reply.type === 'answer') return reply.answer;
    }
    const reply = decodeJoinReply(await conversation.next(AbortSignal.timeout(20_000)));
    return reply.type === 'answer' ? reply.answer : 'closed';
  }

  async #write(address: string, protocol: string, write: (stream: Stream) => Promise<unknown>): Promise<void> {
    try {
      const connection = await this.connect(address);
      const stream = await connection.newStream(protocol, { signal: AbortSignal.timeout(2_000) });
      await write(stream);
      stream.abort(new Error('done'));
    } catch {
      // The victim rejected or closed the stream.
    }
  }
}

const someHello = encodeHello({
  info: { appVersion: '1', name: 'Mallory', cluster: null },
  addresses: [],
  admissions: [],
  membership: { type: 'stranger' },
});
