import type { Connection, Stream } from '@libp2p/interface';
import { asMemberId, type MemberId } from '../../raft/types.ts';
import { ProtocolError } from '../errors.ts';
import type { Notices } from '../shared/notices.ts';
import { isUnsupported } from '../shared/protocol-versions.ts';
import { FramedStream } from '../transport/framed-stream.ts';
import type { Host } from '../transport/host.ts';
import { networkLimits, protocols } from '../types.ts';
import { decodeNeighbours, encodeNeighbours } from './carry-codec.ts';

interface DirectNeighbour {
  /** The connection of the raft stream. */
  readonly connection: Connection;
  /** The neighbours of this neighbour. Empty until it is asked. */
  reaches: ReadonlySet<MemberId>;
  isAsked: boolean;
  /** The stream on which it tells its neighbours. */
  tells: FramedStream | null;
  /** The stream on which it hears ours. */
  listens: FramedStream | null;
}

/** Changes are joined for this time, for each listener. A laptop thus sends at most ten lists a second. */
const pauseMs = 100;
const frameLimits = {
  maxFrameBytes: networkLimits.publicFrameBytes,
  maxQueuedBytes: 8 * networkLimits.publicFrameBytes,
};

/**
 * `/raftpad/neighbours/1`: a member names its neighbours, which are the members that it has a direct raft stream with. It
 * sends the list when it is asked, and again after changes. Only a laptop that misses a member asks, and a member that is away
 * for days causes no further traffic.
 */
export class NeighboursProtocol {
  readonly #host: Host;
  readonly #notices: Notices;
  readonly #onReachable: (peer: MemberId) => void;
  readonly #neighbours = new Map<MemberId, DirectNeighbour>();
  #telling: NodeJS.Timeout | null = null;

  /** @param onReachable a neighbour reaches this peer now, and none did before */
  constructor(host: Host, notices: Notices, onReachable: (peer: MemberId) => void) {
    this.#host = host;
    this.#notices = notices;
    this.#onReachable = onReachable;
  }

  async start(): Promise<void> {
    const handler = (stream: Stream, connection: Connection): void => this.#accept(stream, connection);
    await this.#host.libp2p.handle(protocols.neighbours, handler, { maxInboundStreams: 2, maxOutboundStreams: 2 });
  }

  /** The raft stream with `peer` has opened on a direct connection. */
  add(peer: MemberId, connection: Connection): void {
    this.#neighbours.set(peer, { connection, reaches: new Set(), isAsked: false, tells: null, listens: null });
    this.#tellSoon();
  }

  delete(peer: MemberId): void {
    const neighbour = this.#neighbours.get(peer);
    if (neighbour === undefined) return;
    this.#neighbours.delete(peer);
    neighbour.tells?.close();
    neighbour.listens?.close();
    this.#tellSoon();
  }

  /** Null: `peer` is no neighbour. */
  connectionWith(peer: MemberId): Connection | null {
    return this.#neighbours.get(peer)?.connection ?? null;
  }

  /** Asks the neighbours that were not asked yet. */
  ask(): void {
    for (const [peer, neighbour] of this.#neighbours) if (!neighbour.isAsked) void this.#ask(peer, neighbour);
  }

  /** Returns the neighbours that reach `peer`. The one that reaches the most is first, because it probably has a cable. */
  relaysTo(peer: MemberId): MemberId[] {
    return [...this.#neighbours]
      .filter(([, { reaches }]) => reaches.has(peer))
      .sort(([, a], [, b]) => b.reaches.size - a.reaches.size)
      .map(([relay]) => relay);
  }

  async #ask(peer: MemberId, neighbour: DirectNeighbour): Promise<void> {
    neighbour.isAsked = true;
    try {
      const stream = await neighbour.connection.newStream(protocols.neighbours);
      if (this.#neighbours.get(peer) !== neighbour) return stream.abort(new Error('no longer a neighbour'));
      neighbour.tells = new FramedStream(stream, {
        ...frameLimits,
        onFrame: (frame) => this.#heard(neighbour, decodeNeighbours(frame)),
        onBroken: (reason) => this.#notices.raise('bad-frame', peer, `neighbours: ${reason}`),
        onClosed: () => {
          neighbour.reaches = new Set();
          neighbour.isAsked = false;
        },
      });
    } catch (error) {
      // An earlier release relays nothing, and is not asked again.
      neighbour.isAsked = isUnsupported(error);
    }
  }

  #heard(neighbour: DirectNeighbour, reaches: readonly MemberId[]): void {
    const added = reaches.filter((peer) => !neighbour.reaches.has(peer) && this.relaysTo(peer).length === 0);
    neighbour.reaches = new Set(reaches);
    for (const peer of added) this.#onReachable(peer);
  }

  #accept(stream: Stream, connection: Connection): void {
    const peer = asMemberId(connection.remotePeer.toString());
    const neighbour = this.#neighbours.get(peer);
    if (neighbour?.connection !== connection) return stream.abort(new ProtocolError('neighbours only'));
    neighbour.listens?.close();
    neighbour.listens = new FramedStream(stream, {
      ...frameLimits,
      onFrame: () => {
        throw new ProtocolError('a listener sends nothing');
      },
      onBroken: (reason) => this.#notices.raise('bad-frame', peer, `neighbours: ${reason}`),
      onClosed: () => (neighbour.listens = null),
    });
    neighbour.listens.send(encodeNeighbours(this.#neighbours.keys()));
  }

  #tellSoon(): void {
    const { length } = this.#listeners();
    if (length === 0 || this.#telling !== null) return;
    this.#telling = setTimeout(() => {
      this.#telling = null;
      const list = encodeNeighbours(this.#neighbours.keys());
      for (const listener of this.#listeners()) listener.send(list);
    }, length * pauseMs).unref();
  }

  #listeners(): FramedStream[] {
    return [...this.#neighbours.values()].flatMap(({ listens }) => listens ?? []);
  }
}
