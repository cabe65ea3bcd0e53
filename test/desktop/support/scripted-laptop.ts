import { randomBytes } from 'node:crypto';
import type { Stream } from '@libp2p/interface';
import {
  decodeJoinAsk,
  encodeHello,
  encodeJoinAsk,
  encodeJoinReply,
  encodeJoinReveal,
  nonceBytes,
} from '../../../src/network/codec/frame-codec.ts';
import { commitmentTo } from '../../../src/network/join/verification-code.ts';
import { FrameConversation } from '../../../src/network/transport/frame-conversation.ts';
import { readFrame, writeFrame } from '../../../src/network/transport/framing.ts';
import { networkLimits, protocols } from '../../../src/network/protocols.ts';
import type { HelloInfo, JoinAnswer } from '../../../src/network/types.ts';
import { asMemberId } from '../../../src/raft/types.ts';
import { HostilePeer } from '../../network/support/hostile-peer.ts';

const timeout = (): AbortSignal => AbortSignal.timeout(20_000);

/**
 * A bare peer, with no member behind it, that sends whatever a test needs. Simulates old apps, slow apps, or many apps
 * at once. Always `stop` it.
 */
export class ScriptedLaptop {
  readonly name: string;
  readonly #peer: HostilePeer;

  private constructor(name: string, peer: HostilePeer) {
    this.name = name;
    this.#peer = peer;
  }

  /** Starts a peer that supports no protocol yet. */
  static async start(name: string): Promise<ScriptedLaptop> {
    return new ScriptedLaptop(name, await HostilePeer.listening());
  }

  get id(): string {
    return this.#peer.self;
  }

  get hostAndPort(): string {
    const [, , host, , port] = this.#peer.libp2p.getMultiaddrs()[0]?.toString().split('/') ?? [];
    return `${host}:${port}`;
  }

  async stop(): Promise<void> {
    await this.#peer.stop();
  }

  /** Answers each hello as a member of `cluster`. */
  async answerHello(cluster: HelloInfo['cluster']): Promise<void> {
    await this.#peer.libp2p.handle(protocols.hello, async (stream: Stream) => {
      await readFrame(stream, networkLimits.publicFrameBytes, timeout());
      writeFrame(stream, this.#hello(cluster));
      await stream.close();
    });
  }

  /** Answers each join request. Waits for `ready` before the exchange of the verification code. */
  async answerJoinRequests(answer: JoinAnswer, ready: Promise<unknown>): Promise<void> {
    await this.#peer.libp2p.handle(protocols.join, async (stream: Stream, connection) => {
      const conversation = new FrameConversation(stream, networkLimits.publicFrameBytes);
      const { clusterId } = decodeJoinAsk(await conversation.next(timeout()));
      await ready;
      const asker = asMemberId(connection.remotePeer.toString());
      const nonce = randomBytes(nonceBytes);
      const commitment = commitmentTo(nonce, 'member', { clusterId, asker, member: this.#peer.self });
      conversation.send(encodeJoinReply({ type: 'commitment', commitment }));
      await conversation.next(timeout());
      conversation.send(encodeJoinReply({ type: 'nonce', nonce }));
      conversation.send(encodeJoinReply({ type: 'answer', answer }));
    });
  }

  async sayHello(address: string): Promise<void> {
    const connection = await this.#peer.connect(address);
    const stream = await connection.newStream(protocols.hello);
    const reply = readFrame(stream, networkLimits.publicFrameBytes, timeout());
    writeFrame(stream, this.#hello(null));
    await reply;
  }

  /** Sends a join request, and does not wait for the answer. */
  async requestJoin(address: string, clusterId: string): Promise<void> {
    const connection = await this.#peer.connect(address);
    const member = asMemberId(connection.remotePeer.toString());
    const stream = await connection.newStream(protocols.join);
    const conversation = new FrameConversation(stream, networkLimits.publicFrameBytes);
    const nonce = randomBytes(nonceBytes);
    const commitment = commitmentTo(nonce, 'asker', { clusterId, asker: this.#peer.self, member });
    conversation.send(encodeJoinAsk({ clusterId, name: this.name, addresses: [], isRepair: false, commitment }));
    await conversation.next(timeout());
    conversation.send(encodeJoinReveal(nonce));
    await conversation.next(timeout());
  }

  #hello(cluster: HelloInfo['cluster']): Uint8Array {
    const info = { appVersion: '0.0.9', name: this.name, cluster };
    return encodeHello({ info, addresses: [], admissions: [], membership: { type: 'stranger' } });
  }
}
