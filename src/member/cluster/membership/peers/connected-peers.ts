import { smallClusterSize } from '../../../../raft/small-cluster.ts';
import type { Network } from '../../../../network/network.ts';
import type { PeerFrame } from '../../../../network/types.ts';
import type { MemberId } from '../../../../raft/types.ts';
import type { TrustedPeers } from './trusted-peers.ts';

/** The other members that this laptop has a stream with. */
export class ConnectedPeers {
  readonly #network: Pick<Network, 'send'>;
  readonly #trusted: Pick<TrustedPeers, 'membershipOf'>;
  readonly #slowness: () => number;
  readonly #peers = new Set<MemberId>();

  constructor(network: Pick<Network, 'send'>, trusted: Pick<TrustedPeers, 'membershipOf'>, slowness = (): number => 1) {
    this.#slowness = slowness;
    this.#network = network;
    this.#trusted = trusted;
  }

  get size(): number {
    return this.#peers.size;
  }

  /** True if more laptops are connected than any released version allowed. */
  get areMany(): boolean {
    return this.#peers.size >= smallClusterSize;
  }

  /**
   * Lengthens the interval of work that grows with the number of laptops, such as a list of all members. Its cost per second
   * then stays that of a small cluster.
   */
  stretch(intervalMs: number): number {
    return intervalMs * Math.max(1, (this.#peers.size + 1) / smallClusterSize);
  }

  /** Like `stretch`, for frames that give way to the log while the group is slow. */
  pace(intervalMs: number): number {
    return this.stretch(intervalMs) * this.#slowness();
  }

  has(peer: MemberId): boolean {
    return this.#peers.has(peer);
  }

  all(): readonly MemberId[] {
    return [...this.#peers];
  }

  add(peer: MemberId): void {
    this.#peers.add(peer);
  }

  delete(peer: MemberId): void {
    this.#peers.delete(peer);
  }

  /** Sends a frame to all members that need it. A removed member keeps its stream for a moment, but gets no frame. */
  broadcast(frame: PeerFrame, needsIt: (peer: MemberId) => boolean = () => true): void {
    for (const peer of this.#peers) {
      if (needsIt(peer) && this.#trusted.membershipOf(peer).type === 'member') this.#network.send(peer, frame);
    }
  }
}
