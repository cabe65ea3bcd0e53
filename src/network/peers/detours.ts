import { setTimeout as delay } from 'node:timers/promises';
import type { Connection } from '@libp2p/interface';
import type { MemberId } from '../../raft/types.ts';
import { carrierOf } from '../carrying/carried-connection.ts';
import { CarryProtocol } from '../carrying/carry-protocol.ts';
import { NeighboursProtocol } from '../carrying/neighbours-protocol.ts';
import type { Reconnector } from '../discovery/peer-discovery.ts';
import type { Notices } from '../shared/notices.ts';
import { longDial, shortDial } from '../transport/dialing.ts';
import type { Host } from '../transport/host.ts';
import { networkLimits, type PeerDirectory } from '../types.ts';
import { spreadOfDialsMs } from './peer-link.ts';

/** The time that a direct dial of either side has to itself. Where all reach each other, nothing else happens. */
const usualHeadStartMs = 1_250;
/** The time in which the neighbours say whom they reach. */
const askMs = 250;

/**
 * Returns how long only direct dials are tried. While a class joins, handshakes are slow, and carried ones would double them. So a
 * laptop with 39 links waits 10 s, unless the peer is known to need a carrier.
 */
export function headStartMs(linkCount: number, wasCarried: boolean): number {
  return usualHeadStartMs + (wasCarried ? 0 : spreadOfDialsMs(linkCount));
}

/** Connects through a carrier to the members that no address reaches. `PeerLink` keeps dialing, and returns to a direct way. */
export class Detours {
  readonly #host: Host;
  readonly #neighbours: NeighboursProtocol;
  readonly #carry: CarryProtocol;
  readonly #searches = new Map<MemberId, AbortController>();
  /** The peers whose last raft stream ran through a carrier. */
  readonly #carried = new Set<MemberId>();

  constructor(
    host: Host,
    directory: Pick<PeerDirectory, 'membershipOf'>,
    links: Pick<Reconnector, 'onAnnounced'>,
    notices: Notices,
  ) {
    this.#host = host;
    this.#neighbours = new NeighboursProtocol(host, notices, (peer) => links.onAnnounced(peer));
    this.#carry = new CarryProtocol(host, directory, this.#neighbours, notices);
  }

  async start(): Promise<void> {
    await Promise.all([this.#neighbours.start(), this.#carry.start()]);
  }

  /** An attempt to open the raft stream begins. Unless it succeeds soon, a carrier is tried. */
  dialing(peer: MemberId, linkCount: number): void {
    this.#search(peer, async (signal) => {
      await delay(headStartMs(linkCount, this.#carried.has(peer)), undefined, { signal });
      if (this.#hasPromisingConnection(peer)) return null;
      const carriers = await this.#askForCarriers(peer, signal);
      return this.#hasPromisingConnection(peer) ? null : this.#carry.connect(peer, carriers, signal, longDial);
    });
  }

  /** The raft stream on `silent` is overdue. Its own carrier is not asked, because that would end a stream that may only be slow. */
  bypass(peer: MemberId, silent: Connection): void {
    this.#search(peer, async (signal) => {
      const others = (await this.#askForCarriers(peer, signal)).filter((carrier) => carrier !== carrierOf(silent));
      return this.#carry.connect(peer, others, signal, shortDial);
    });
  }

  /** The raft stream with `peer` is open on `connection`. No other connection needs a carrier any more. */
  connected(peer: MemberId, connection: Connection): void {
    this.cancel(peer);
    if (connection.direct) {
      this.#neighbours.add(peer, connection);
      this.#carried.delete(peer);
    } else {
      this.#carried.add(peer);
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
    this.#carry.membersChanged();
  }

  /** Runs one search for each peer at a time. `PeerLinks` hears of the new connection from libp2p, at both ends. */
  #search(peer: MemberId, connect: (signal: AbortSignal) => Promise<Connection | null>): void {
    if (this.#searches.has(peer)) return;
    const search = new AbortController();
    this.#searches.set(peer, search);
    void connect(search.signal)
      .then((carried) => {
        if (search.signal.aborted) carried?.abort(new Error('no longer needed'));
      })
      .catch(() => undefined) // the next attempt searches again
      .finally(() => this.#searches.delete(peer));
  }

  async #askForCarriers(peer: MemberId, signal: AbortSignal): Promise<MemberId[]> {
    this.#neighbours.ask();
    await delay(askMs, undefined, { signal });
    return this.#neighbours.carriersTo(peer);
  }

  /** On a new connection, the peer may only be slow. An older one may have been cut without a sign. */
  #hasPromisingConnection(peer: MemberId): boolean {
    const connection = this.#host.connection(peer);
    if (connection === null) return false;
    return !connection.direct || Date.now() - connection.timeline.open < networkLimits.helloTimeoutMs;
  }
}
