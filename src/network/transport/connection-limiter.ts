import type { Connection, ConnectionGater, MultiaddrConnection, PeerId } from '@libp2p/interface';
import { asMemberId } from '../../raft/types.ts';
import type { MemberId } from '../../raft/types.ts';
import { RateLimit, remoteHost } from '../shared/rate-limit.ts';
import type { MembershipStatus } from '../types.ts';

export const connectionLimits = {
  /** The maximum number of connections from strangers and removed members combined. */
  strangers: 150,
  perAddress: 32,
  perStranger: 4,
  perRemoved: 1,
  /** Pending handshakes per address. Each costs a few milliseconds of CPU, or five seconds of waiting. */
  handshakes: 16,
  /** Pending handshakes in total. Beyond this, the oldest one from the busiest address is aborted. */
  allHandshakes: 200,
} as const;
const idleMs = 30_000;
/** How long a peer is banned for opening too many streams. */
const banMs = 30_000;
const maxBanned = 1_000;
const maxMemberAddresses = 200;
/** How many tokens a ban deducts from the connection rate limit of the peer's address. */
const addressPenalty = 50;

interface ConnectionLimiterOptions {
  readonly membershipOf: (peer: MemberId) => MembershipStatus;
  /** Returns the open connections. */
  readonly connections: () => readonly Connection[];
  /** Monotonic, in milliseconds. */
  readonly clock: () => number;
  /** See `Host`. */
  readonly isAnnounced?: boolean;
}

/**
 * Limits the connections and streams of strangers, so that members can always connect. Without these limits, libp2p
 * accepts everyone until it has too many connections, and then nobody.
 *
 * Rejecting a stream costs about as much as serving it. A stranger that opens too many streams is therefore disconnected
 * and banned for a while, and its address may connect less often.
 */
export class ConnectionLimiter implements ConnectionGater {
  /** Rejects all new connections in both directions, including those in mid-handshake. */
  isUnplugged = false;
  readonly #options: ConnectionLimiterOptions;
  readonly #perAddress = new RateLimit({ burst: 100, perSecond: 10 });
  readonly #streamsPerPeer = new RateLimit({ burst: 150, perSecond: 5 });
  readonly #streamsPerAddress = new RateLimit({ burst: 300, perSecond: 20 });
  readonly #bannedUntil = new Map<MemberId, number>();
  readonly #perRemoved = new RateLimit({ burst: 4, perSecond: 0.2 });
  /** Pending handshakes and their addresses, oldest first. */
  readonly #handshakes = new Map<MultiaddrConnection, string>();
  /**
   * With `--announce`, the addresses that members have connected from. These are exempt from the pre-handshake limits,
   * because NAT can put a member and many strangers behind the same address.
   */
  readonly #memberAddresses = new Set<string>();
  readonly #idleSince = new Map<Connection, number>();

  constructor(options: ConnectionLimiterOptions) {
    this.#options = options;
  }

  denyDialMultiaddr(): boolean {
    return this.isUnplugged;
  }

  denyOutboundUpgradedConnection(): boolean {
    return this.isUnplugged;
  }

  denyInboundUpgradedConnection(): boolean {
    return this.isUnplugged;
  }

  /** Called before the handshake, when only the address is known. */
  denyInboundConnection(connection: MultiaddrConnection): boolean {
    if (this.isUnplugged) return true;
    const address = remoteHost(connection);
    if (!this.#memberAddresses.has(address) && !this.#mayBeginHandshake(address)) return true;
    if (this.#handshakes.size >= connectionLimits.allHandshakes) this.#endOneHandshake();
    this.#handshakes.set(connection, address);
    connection.addEventListener('close', () => this.#handshakes.delete(connection));
    return false;
  }

  #mayBeginHandshake(address: string): boolean {
    const pending = [...this.#handshakes.values()].filter((each) => each === address);
    return pending.length < connectionLimits.handshakes && this.#perAddress.take(address, this.#options.clock());
  }

  /**
   * Makes room rather than rejecting the next connection, which may be a member's. Otherwise silent strangers could
   * occupy every slot.
   */
  #endOneHandshake(): void {
    const loads = new Map<string, number>();
    for (const address of this.#handshakes.values()) {
      const allowance = this.#memberAddresses.has(address) ? connectionLimits.handshakes : 0;
      loads.set(address, (loads.get(address) ?? -allowance) + 1);
    }
    const highest = Math.max(...loads.values());
    const [oldest] = [...this.#handshakes].find(([, address]) => loads.get(address) === highest) ?? [];
    if (oldest === undefined) return;
    this.#handshakes.delete(oldest);
    oldest.abort(new Error('too many handshakes'));
  }

  #rememberMemberAt(connection: Connection | MultiaddrConnection): void {
    if (this.#options.isAnnounced !== true) return;
    this.#memberAddresses.delete(remoteHost(connection));
    this.#memberAddresses.add(remoteHost(connection));
    for (const oldest of this.#memberAddresses) {
      if (this.#memberAddresses.size <= maxMemberAddresses) break;
      this.#memberAddresses.delete(oldest);
    }
  }

  /** Called after the handshake, which proves the PeerId. */
  denyInboundEncryptedConnection(peerId: PeerId, connection: MultiaddrConnection): boolean {
    this.#handshakes.delete(connection);
    const peer = asMemberId(peerId.toString());
    const membership = this.#options.membershipOf(peer).type;
    if (membership === 'member') {
      this.#rememberMemberAt(connection);
      return false;
    }
    if ((this.#bannedUntil.get(peer) ?? 0) > this.#options.clock()) return true;
    if (membership === 'removed' && !this.#perRemoved.take(peer, this.#options.clock())) return true;
    const address = remoteHost(connection);
    let strangers = 0;
    let fromAddress = 0;
    let fromPeer = 0;
    for (const open of this.#options.connections()) {
      const other = asMemberId(open.remotePeer.toString());
      if (open.direction !== 'inbound' || this.#options.membershipOf(other).type === 'member') continue;
      strangers += 1;
      if (remoteHost(open) === address) fromAddress += 1;
      if (other === peer) fromPeer += 1;
    }
    if (strangers >= connectionLimits.strangers || fromAddress >= connectionLimits.perAddress) return true;
    return fromPeer >= (membership === 'removed' ? connectionLimits.perRemoved : connectionLimits.perStranger);
  }

  /** Counts the streams that the peer opens. Call this when the connection opens. */
  watch(connection: Connection): void {
    if (!('muxer' in connection) || !hasStreamHandler(connection.muxer)) return;
    const { muxer } = connection;
    const peer = asMemberId(connection.remotePeer.toString());
    const accept = muxer.onRemoteStream.bind(muxer);
    muxer.onRemoteStream = (stream) => {
      // Reset the idle timer here, because a hello finishes too quickly for `closeIdle` to see its stream.
      this.#idleSince.delete(connection);
      if (this.#mayOpenStream(peer, remoteHost(connection))) return accept(stream);
      connection.abort(new Error('too many streams'));
    };
  }

  #mayOpenStream(peer: MemberId, address: string): boolean {
    if (this.#options.membershipOf(peer).type === 'member') return true;
    const nowMs = this.#options.clock();
    if (this.#streamsPerPeer.take(peer, nowMs) && this.#streamsPerAddress.take(address, nowMs)) return true;
    this.#perAddress.penalize(address, addressPenalty, nowMs);
    this.#bannedUntil.delete(peer);
    this.#bannedUntil.set(peer, nowMs + banMs);
    for (const oldest of this.#bannedUntil.keys()) {
      if (this.#bannedUntil.size <= maxBanned) break;
      this.#bannedUntil.delete(oldest);
    }
    return false;
  }

  /** Closes strangers' idle connections. Call this every second or two. */
  closeIdle(nowMs: number): void {
    const open = this.#options.connections();
    for (const connection of this.#idleSince.keys()) if (!open.includes(connection)) this.#idleSince.delete(connection);
    for (const connection of open) {
      const isStranger = this.#options.membershipOf(asMemberId(connection.remotePeer.toString())).type !== 'member';
      // A newcomer was not a member yet at the time of its handshake.
      if (!isStranger) this.#rememberMemberAt(connection);
      if (!isStranger || connection.direction !== 'inbound' || connection.streams.length > 0) {
        this.#idleSince.delete(connection);
        continue;
      }
      const sinceMs = this.#idleSince.getOrInsert(connection, nowMs);
      if (nowMs - sinceMs > idleMs) connection.abort(new Error('idle connection of a stranger'));
    }
  }
}

interface StreamMuxerInternals {
  onRemoteStream: (stream: unknown) => void;
}

function hasStreamHandler(muxer: unknown): muxer is StreamMuxerInternals {
  return typeof muxer === 'object' && muxer !== null && 'onRemoteStream' in muxer;
}
