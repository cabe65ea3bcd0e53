import type { MemberId } from '../../raft/types.ts';
import type { HelloInfo, NearbyPeer, NetworkObserver } from '../types.ts';

interface NearbyEntry {
  peer: NearbyPeer;
  /** The time of the last hello, activity on the raft stream, or disconnection. */
  heardAtMs: number;
  connected: boolean;
}

/** The maximum number of nearby peers to list. */
const maxPeers = 200;
/** A peer without a connection is removed after this time, unless a hello is exchanged. */
const disconnectedGraceMs = 4_000;
/** How often hellos confirm that a peer is still there. Peers report changes without waiting for this. */
export const helloIntervalMs = 20_000;
const missedHellos = 3;

/** The apps nearby: those that exchanged a hello with this one and have not disappeared. */
export class NearbyPeers {
  readonly #entries = new Map<MemberId, NearbyEntry>();
  readonly #observer: Pick<NetworkObserver, 'onNearby'>;

  constructor(observer: Pick<NetworkObserver, 'onNearby'>) {
    this.#observer = observer;
  }

  list(): readonly NearbyPeer[] {
    return [...this.#entries.values()].map((entry) => entry.peer);
  }

  get(peer: MemberId): NearbyPeer | null {
    return this.#entries.get(peer)?.peer ?? null;
  }

  /** The peers whose last hello came over a connection that is still open. */
  connected(): readonly MemberId[] {
    return [...this.#entries].flatMap(([peer, { connected }]) => (connected ? [peer] : []));
  }

  isConnected(peer: MemberId): boolean {
    return this.#entries.get(peer)?.connected ?? false;
  }

  /** Returns the time until the next hello with `peer`, which is zero or negative if one is due. */
  helloDueInMs(peer: MemberId, nowMs: number): number {
    const entry = this.#entries.get(peer);
    return entry === undefined ? 0 : entry.heardAtMs + helloIntervalMs - nowMs;
  }

  helloExchanged(peer: NearbyPeer, nowMs: number): void {
    const known = this.#entries.get(peer.peer);
    if (known === undefined && this.#entries.size >= maxPeers) return;
    this.#entries.set(peer.peer, { peer, heardAtMs: nowMs, connected: true });
    if (known === undefined || JSON.stringify(known.peer) !== JSON.stringify(peer)) this.#changed();
  }

  /**
   * Refreshes members that have an open raft stream. They need no hellos, because they are online and share this
   * laptop's log.
   */
  streamsOpen(members: Iterable<MemberId>, own: HelloInfo['cluster'], nowMs: number): void {
    const ownJson = JSON.stringify(own);
    let changed = false;
    for (const member of members) {
      const entry = this.#entries.get(member);
      if (entry === undefined) continue;
      entry.heardAtMs = nowMs;
      const { cluster } = entry.peer;
      if (cluster?.id !== own?.id || cluster?.epoch !== own?.epoch || JSON.stringify(cluster) === ownJson) continue;
      entry.peer = { ...entry.peer, cluster: own };
      changed = true;
    }
    if (changed) this.#changed();
  }

  /** Call this when the last connection to `peer` closes. */
  disconnected(peer: MemberId, nowMs: number): void {
    const entry = this.#entries.get(peer);
    if (entry?.connected === true) this.#entries.set(peer, { ...entry, heardAtMs: nowMs, connected: false });
  }

  /** Removes peers that disappeared. Call this every second or two. */
  expire(nowMs: number): void {
    let changed = false;
    for (const [peer, entry] of this.#entries) {
      const graceMs = entry.connected ? missedHellos * helloIntervalMs : disconnectedGraceMs;
      if (nowMs - entry.heardAtMs <= graceMs) continue;
      this.#entries.delete(peer);
      changed = true;
    }
    if (changed) this.#changed();
  }

  #changed(): void {
    this.#observer.onNearby(this.list());
  }
}
