import { setTimeout as delay } from 'node:timers/promises';
import type { Connection } from '@libp2p/interface';
import type { MemberId } from '../../raft/types.ts';
import { CarryProtocol } from '../carrying/carry-protocol.ts';
import { NeighboursProtocol } from '../carrying/neighbours-protocol.ts';
import type { Reconnector } from '../discovery/peer-discovery.ts';
import type { Notices } from '../shared/notices.ts';
import type { Host } from '../transport/host.ts';
import { networkLimits, type PeerDirectory } from '../types.ts';

/** The time that a direct dial of either side has to itself. Where all reach each other, nothing else happens. */
const headStartMs = 1_250;
/** The time in which the neighbours say whom they reach. */
const askMs = 250;

type DetourLinks = Pick<Reconnector, 'onAnnounced' | 'onAddressChange'>;

/** Connects through a carrier to the members that no address reaches. `PeerLink` keeps dialing, and returns to a direct way. */
export class Detours {
  readonly #host: Host;
  readonly #links: DetourLinks;
  readonly #neighbours: NeighboursProtocol;
  readonly #carry: CarryProtocol;
  readonly #searches = new Map<MemberId, AbortController>();

  constructor(host: Host, directory: Pick<PeerDirectory, 'membershipOf'>, links: DetourLinks, notices: Notices) {
    this.#host = host;
    this.#links = links;
    this.#neighbours = new NeighboursProtocol(host, notices, (peer) => links.onAnnounced(peer));
    this.#carry = new CarryProtocol(host, directory, this.#neighbours, notices);
  }

  async start(): Promise<void> {
    await Promise.all([this.#neighbours.start(), this.#carry.start()]);
  }

  /** An attempt to open the raft stream begins. Unless it succeeds soon, a carrier is tried. */
  dialing(peer: MemberId): void {
    if (this.#searches.has(peer)) return;
    const search = new AbortController();
    this.#searches.set(peer, search);
    void this.#search(peer, search.signal)
      .catch(() => undefined) // the next attempt searches again
      .finally(() => this.#searches.delete(peer));
  }

  /** The raft stream with `peer` is open on `connection`. No other connection needs a carrier any more. */
  connected(peer: MemberId, connection: Connection): void {
    this.cancel(peer);
    if (connection.direct) this.#neighbours.add(peer, connection);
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

  async #search(peer: MemberId, signal: AbortSignal): Promise<void> {
    await delay(headStartMs, undefined, { signal });
    if (this.#hasPromisingConnection(peer)) return;
    this.#neighbours.ask();
    await delay(askMs, undefined, { signal });
    if (this.#hasPromisingConnection(peer)) return;
    const carried = await this.#carry.connect(peer, signal);
    if (signal.aborted) carried.abort(new Error('no longer needed'));
    else this.#links.onAddressChange(peer);
  }

  /** On a new connection, the peer may only be slow. An older one may have been cut without a sign. */
  #hasPromisingConnection(peer: MemberId): boolean {
    const connection = this.#host.connection(peer);
    if (connection === null) return false;
    return !connection.direct || Date.now() - connection.timeline.open < networkLimits.helloTimeoutMs;
  }
}
