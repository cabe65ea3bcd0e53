import { setTimeout as delay } from 'node:timers/promises';
import type { Connection } from '@libp2p/interface';
import type { MemberId } from '../../raft/types.ts';
import { relayOf } from '../relay/relayed-connection.ts';
import { RelayProtocol } from '../relay/relay-protocol.ts';
import { NeighboursProtocol } from '../relay/neighbours-protocol.ts';
import type { Reconnector } from '../discovery/peer-discovery.ts';
import type { MisbehaviourReporter } from '../shared/misbehaviour-reporter.ts';
import { longDialTimeouts, shortDialTimeouts } from '../transport/dialing.ts';
import type { Host } from '../transport/host.ts';
import { networkLimits } from '../protocols.ts';
import type { PeerDirectory } from '../types.ts';
import { dialStaggerMs } from './peer-link.ts';

/** The head start that direct dials get before a relay is tried, so that a fully connected network never uses relays. */
const usualHeadStartMs = 1_250;
/** The time allowed for neighbours to report which peers they can reach. */
const askMs = 250;

/**
 * Returns how long to try only direct dials. Handshakes are slow while a whole class is joining, and relayed attempts
 * would double their number, so a laptop with 39 links waits 10 s unless the peer is known to need a relay.
 */
export function headStartMs(linkCount: number, wasRelayed: boolean): number {
  return usualHeadStartMs + (wasRelayed ? 0 : dialStaggerMs(linkCount));
}

/**
 * Connects through a relay to members that cannot be dialled at any address. `PeerLink` keeps dialling, and switches
 * back to a direct connection when it can.
 */
export class RelayFallback {
  readonly #host: Host;
  readonly #neighbours: NeighboursProtocol;
  readonly #relay: RelayProtocol;
  readonly #searches = new Map<MemberId, AbortController>();
  /** The peers whose last raft stream ran through a relay. */
  readonly #relayed = new Set<MemberId>();

  constructor(
    host: Host,
    directory: Pick<PeerDirectory, 'membershipOf'>,
    links: Pick<Reconnector, 'onAnnounced'>,
    notices: MisbehaviourReporter,
  ) {
    this.#host = host;
    this.#neighbours = new NeighboursProtocol(host, notices, (peer) => links.onAnnounced(peer));
    this.#relay = new RelayProtocol(host, directory, this.#neighbours, notices);
  }

  async start(): Promise<void> {
    await Promise.all([this.#neighbours.start(), this.#relay.start()]);
  }

  /** Called when an attempt to open the raft stream starts. Tries a relay unless it succeeds soon. */
  dialing(peer: MemberId, linkCount: number): void {
    this.#search(peer, async (signal) => {
      await delay(headStartMs(linkCount, this.#relayed.has(peer)), undefined, { signal });
      if (this.#hasPromisingConnection(peer)) return null;
      const relays = await this.#askForRelays(peer, signal);
      return this.#hasPromisingConnection(peer) ? null : this.#relay.connect(peer, relays, signal, longDialTimeouts);
    });
  }

  /**
   * Looks for a way around `silent`, whose raft stream is overdue. Skips its current relay, because asking that one
   * would close a stream that may just be slow.
   */
  bypass(peer: MemberId, silent: Connection): void {
    this.#search(peer, async (signal) => {
      const others = (await this.#askForRelays(peer, signal)).filter((relay) => relay !== relayOf(silent));
      return this.#relay.connect(peer, others, signal, shortDialTimeouts);
    });
  }

  /** Called when the raft stream to `peer` opens on `connection`, making any other relayed connection redundant. */
  connected(peer: MemberId, connection: Connection): void {
    this.cancel(peer);
    if (connection.direct) {
      this.#neighbours.add(peer, connection);
      this.#relayed.delete(peer);
    } else {
      this.#relayed.add(peer);
    }
    for (const other of this.#host.libp2p.getConnections(connection.remotePeer)) {
      if (!other.direct && other !== connection) other.abort(new Error('another way works'));
    }
  }

  disconnected(peer: MemberId): void {
    this.#neighbours.delete(peer);
  }

  cancel(peer: MemberId): void {
    this.#searches.get(peer)?.abort();
  }

  membersChanged(): void {
    this.#relay.membersChanged();
  }

  /** Runs at most one search per peer. At both ends, `PeerLinks` learns of the new connection from libp2p. */
  #search(peer: MemberId, connect: (signal: AbortSignal) => Promise<Connection | null>): void {
    if (this.#searches.has(peer)) return;
    const search = new AbortController();
    this.#searches.set(peer, search);
    void connect(search.signal)
      .then((relayed) => {
        if (search.signal.aborted) relayed?.abort(new Error('no longer needed'));
      })
      .catch(() => undefined) // the next attempt searches again
      .finally(() => this.#searches.delete(peer));
  }

  async #askForRelays(peer: MemberId, signal: AbortSignal): Promise<MemberId[]> {
    this.#neighbours.ask();
    await delay(askMs, undefined, { signal });
    return this.#neighbours.relaysTo(peer);
  }

  /**
   * Whether there is a relayed or recently opened connection worth waiting for. On a new connection the peer may just
   * be slow, whereas an older one may have been silently dropped.
   */
  #hasPromisingConnection(peer: MemberId): boolean {
    const connection = this.#host.connection(peer);
    if (connection === null) return false;
    return !connection.direct || Date.now() - connection.timeline.open < networkLimits.helloTimeoutMs;
  }
}
