import { smallClusterSize } from '../raft/small-cluster.ts';
import type { Network } from '../network/network.ts';
import type { PeerFrame } from '../network/types.ts';
import type { MemberId } from '../raft/types.ts';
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

  /** Whether enough laptops are connected to count as a large cluster. */
  get areMany(): boolean {
    return this.#peers.size >= smallClusterSize;
  }

  /**
   * Scales the interval of work that grows with the cluster, such as listing all members, so that its cost per second
   * stays the same as in a small cluster.
   */
  stretch(intervalMs: number): number {
    return intervalMs * Math.max(1, (this.#peers.size + 1) / smallClusterSize);
  }

  /** Like `stretch`, but also backs off while the group is slow, to give log replication priority. */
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

  /** Sends a frame to all members that need it. Skips removed members, whose streams stay open briefly. */
  broadcast(frame: PeerFrame, needsIt: (peer: MemberId) => boolean = () => true): void {
    for (const peer of this.#peers) {
      if (needsIt(peer) && this.#trusted.membershipOf(peer).type === 'member') this.#network.send(peer, frame);
    }
  }
}
