import type { Connection, Stream } from '@libp2p/interface';
import { asMemberId, type MemberId } from '../../raft/types.ts';
import { ProtocolError } from '../errors.ts';
import type { MisbehaviourReporter } from '../shared/misbehaviour-reporter.ts';
import { FramedStream } from '../transport/framed-stream.ts';
import type { Host } from '../transport/host.ts';
import { networkLimits } from '../protocols.ts';
import { decodeNeighbours, encodeNeighbours } from './relay-codec.ts';

interface DirectNeighbour {
  /** The connection that carries the raft stream. */
  readonly connection: Connection;
  /** The members that this neighbour is directly connected to. Empty until we have asked. */
  reaches: ReadonlySet<MemberId>;
  isAsked: boolean;
  /** The stream on which we receive this neighbour's list. */
  tells: FramedStream | null;
  /** The stream on which we send our own neighbour list to this neighbour. */
  listens: FramedStream | null;
}

/** Changes are batched for this long times the number of listeners, so a laptop sends at most ten lists per second. */
const pauseMs = 100;
const frameLimits = {
  maxFrameBytes: networkLimits.publicFrameBytes,
  maxQueuedBytes: 8 * networkLimits.publicFrameBytes,
};

/**
 * `/raftpad/neighbours/1` lets a member report its neighbours: the members that it has a direct raft stream with. It
 * sends the list on request, and again whenever it changes. A laptop only asks if it cannot reach some member, and a
 * member that stays offline for days causes no further traffic.
 */
export class NeighboursProtocol {
  readonly #host: Host;
  readonly #notices: MisbehaviourReporter;
  readonly #onReachable: (peer: MemberId) => void;
  readonly #neighbours = new Map<MemberId, DirectNeighbour>();
  #telling: NodeJS.Timeout | null = null;

  /** @param onReachable called when a peer that no neighbour could reach becomes reachable through one */
  constructor(host: Host, notices: MisbehaviourReporter, onReachable: (peer: MemberId) => void) {
    this.#host = host;
    this.#notices = notices;
    this.#onReachable = onReachable;
  }

  async start(): Promise<void> {
    const handler = (stream: Stream, connection: Connection): void => this.#accept(stream, connection);
    await this.#host.libp2p.handle(this.#host.protocols.neighbours, handler, {
      maxInboundStreams: 2,
      maxOutboundStreams: 2,
    });
  }

  /** Registers `peer` as a neighbour. Call this when its raft stream opens on a direct connection. */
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

  /** Returns null if `peer` is not a neighbour. */
  connectionWith(peer: MemberId): Connection | null {
    return this.#neighbours.get(peer)?.connection ?? null;
  }

  /** Requests the list from every neighbour that has not been asked yet. */
  ask(): void {
    for (const [peer, neighbour] of this.#neighbours) if (!neighbour.isAsked) void this.#ask(peer, neighbour);
  }

  /**
   * Returns the neighbours that can reach `peer`. The best-connected one comes first, because it is probably on
   * Ethernet.
   */
  relaysTo(peer: MemberId): MemberId[] {
    return [...this.#neighbours]
      .filter(([, { reaches }]) => reaches.has(peer))
      .sort(([, a], [, b]) => b.reaches.size - a.reaches.size)
      .map(([relay]) => relay);
  }

  async #ask(peer: MemberId, neighbour: DirectNeighbour): Promise<void> {
    neighbour.isAsked = true;
    try {
      const stream = await neighbour.connection.newStream(this.#host.protocols.neighbours);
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
    } catch {
      neighbour.isAsked = false;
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
