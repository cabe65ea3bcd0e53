/**
 * A real member that is replaced by hostile software. It keeps its identity and address, and sends any message that a
 * test wants.
 */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { privateKeyFromProtobuf } from '@libp2p/crypto/keys';
import type { Stream } from '@libp2p/interface';
import { decodePeerFrame, encodeHello, encodePeerFrame } from '../../../src/network/codec/frame-codec.ts';
import { FramedStream } from '../../../src/network/transport/framed-stream.ts';
import { joinFrames } from '../../../src/network/transport/framing.ts';
import { SnapshotReceiver } from '../../../src/network/snapshot/snapshot-receiver.ts';
import { networkLimits, protocols } from '../../../src/network/protocols.ts';
import type { PeerFrame, MembershipStatus } from '../../../src/network/types.ts';
import { asEventId, asTerm, type MemberId, type Message } from '../../../src/raft/types.ts';
import { HostilePeer } from '../../network/support/hostile-peer.ts';
import { addressOf, idOf, type MemberProcess } from './harness.ts';

type WithoutHeader<M> = M extends Message ? Omit<M, 'epoch' | 'event' | 'term'> : never;

/** Stays within the rate limit: after a burst of 30 hellos, a member answers only three per second. */
export const helloIntervalMs = 400;
const keepAliveMs = 900;
const waitMs = 20_000;

export class HostileMember {
  readonly peer: HostilePeer;
  /** All frames from members, oldest first. */
  readonly heard: { readonly from: MemberId; readonly frame: PeerFrame }[] = [];
  /** The membership status to report in response to every greeting. */
  membership: MembershipStatus = { type: 'member' };
  /** The number of received snapshot bytes. */
  snapshotBytes = 0;
  readonly #streams = new Map<MemberId, FramedStream>();
  readonly #keepAlive = setInterval(() => this.#sayNothing(), keepAliveMs);

  private constructor(peer: HostilePeer) {
    this.peer = peer;
  }

  /** Kills `member`, takes its place, and resolves when the streams to `others` are open. Always call `stop`. */
  static async takeOver(member: MemberProcess, others: readonly MemberProcess[]): Promise<HostileMember> {
    await member.end('SIGKILL');
    const [, key = ''] = (await readFile(join(member.dataDirectory, 'identity.key'), 'latin1')).split('\n');
    const listen = addressOf(member).replace(/\/p2p\/.*/, '');
    const peer = await HostilePeer.withKey(privateKeyFromProtobuf(Buffer.from(key, 'base64')), [listen]);
    const hostile = new HostileMember(peer);
    await hostile.#serve(member.status.cluster);
    await Promise.all(others.map((other) => hostile.connect(other)));
    return hostile;
  }

  get self(): MemberId {
    return this.peer.self;
  }

  isConnected(to: MemberProcess): boolean {
    return this.#streams.has(idOf(to) as MemberId);
  }

  /** Opens the raft stream with `to`, in the direction that the protocol requires. Throws if that fails. */
  async connect(to: MemberProcess): Promise<void> {
    const deadlineMs = performance.now() + waitMs;
    while (!this.isConnected(to)) {
      if (performance.now() > deadlineMs) throw new Error(`no raft stream with ${to.options.name}`);
      await this.peer.hello(addressOf(to)).catch(() => undefined);
      const stream = this.self < idOf(to) ? await this.peer.openRaft(addressOf(to)) : null;
      if (stream !== null) this.#adopt(idOf(to) as MemberId, stream);
      else await delay(helloIntervalMs);
    }
  }

  /** Sends one frame, or raw bytes. Returns false if no stream is open. */
  say(to: MemberProcess, frame: PeerFrame | Uint8Array): boolean {
    const bytes = frame instanceof Uint8Array ? frame : encodePeerFrame(frame);
    return this.#streams.get(idOf(to) as MemberId)?.send(bytes) ?? false;
  }

  /** Sends a Raft message, by default in `to`'s current term. */
  raft(to: MemberProcess, message: WithoutHeader<Message>, term = to.status.cluster?.term ?? 0): boolean {
    const header = { epoch: 0, event: asEventId(1), term: asTerm(term) };
    return this.say(to, { type: 'raft', message: { ...header, ...message } as Message });
  }

  /** Resolves when a frame has arrived for which `holds` is true. */
  async until(what: string, holds: (frame: PeerFrame, from: MemberId) => boolean): Promise<PeerFrame> {
    for (const deadlineMs = performance.now() + waitMs; performance.now() < deadlineMs; await delay(20)) {
      const found = this.heard.find(({ frame, from }) => holds(frame, from));
      if (found !== undefined) return found.frame;
    }
    throw new Error(`the hostile member never heard ${what}`);
  }

  async stop(): Promise<void> {
    clearInterval(this.#keepAlive);
    await this.peer.stop();
  }

  async #serve(cluster: MemberProcess['status']['cluster']): Promise<void> {
    const { libp2p } = this.peer;
    const addresses = libp2p.getMultiaddrs().map(String);
    const { id = '', name = '', members = [] } = cluster ?? {};
    const info = { appVersion: '1', name: 'Mallory', cluster: { id, name, memberCount: members.length, epoch: 0 } };
    await libp2p.handle(protocols.hello, (stream) => {
      const reply = encodeHello({ info, addresses, admissions: [], membership: this.membership });
      stream.send(joinFrames([reply]));
      void stream.close().catch(() => undefined);
    });
    await libp2p.handle(protocols.raft, (stream, connection) => {
      this.#adopt(connection.remotePeer.toString() as MemberId, stream).send(new Uint8Array(0));
    });
    await libp2p.handle(protocols.snapshot, (stream) => void this.#takeSnapshot(stream));
  }

  #adopt(from: MemberId, stream: Stream): FramedStream {
    const frames = new FramedStream(stream, {
      maxFrameBytes: networkLimits.raftFrameBytes,
      maxQueuedBytes: networkLimits.sendQueueBytes,
      onFrame: (bytes) => {
        if (bytes.byteLength > 1) this.heard.push({ from, frame: decodePeerFrame(bytes) });
      },
      onBroken: () => undefined,
      onClosed: () => {
        if (this.#streams.get(from) === frames) this.#streams.delete(from);
      },
    });
    this.#streams.set(from, frames);
    return frames;
  }

  async #takeSnapshot(stream: Stream): Promise<void> {
    const sink = {
      startOffset: 0,
      write: (bytes: Uint8Array): Promise<void> => {
        this.snapshotBytes += bytes.byteLength;
        return Promise.resolve();
      },
      finish: () => Promise.resolve(),
      abort: () => Promise.resolve(),
    };
    const onOffer = (): Promise<{ type: 'accepted'; sink: typeof sink }> => Promise.resolve({ type: 'accepted', sink });
    await new SnapshotReceiver(stream, { onOffer, onBroken: () => undefined }).done;
  }

  #sayNothing(): void {
    for (const frames of this.#streams.values()) frames.send(new Uint8Array(0));
  }
}
