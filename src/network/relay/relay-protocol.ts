import type { Connection, Stream } from '@libp2p/interface';
import { asMemberId, type MemberId } from '../../raft/types.ts';
import { DecodeError } from '../../wire/checks.ts';
import { ProtocolError, reasonOf, UnreachableError } from '../errors.ts';
import type { MisbehaviourReporter } from '../shared/misbehaviour-reporter.ts';
import { RateLimit } from '../shared/rate-limit.ts';
import { timeout } from '../shared/timeout.ts';
import { DialRace, type DialTimeouts } from '../transport/dialing.ts';
import { exchangeFrames, readFrame, writeFrame } from '../transport/framing.ts';
import type { Host } from '../transport/host.ts';
import { ping, skipEventsWithoutListeners } from '../transport/libp2p-patches.ts';
import { networkLimits } from '../protocols.ts';
import type { PeerDirectory } from '../types.ts';
import { RelayedConnection, onStreamEnd } from './relayed-connection.ts';
import { decodeRelayRequest, encodeRelayRequest, type RelayRequest } from './relay-codec.ts';
import { RelayScheduler } from './relay-scheduler.ts';
import type { NeighboursProtocol } from './neighbours-protocol.ts';

/** A stream of this protocol, and the neighbour at its other end. */
interface Leg {
  readonly neighbour: MemberId;
  readonly stream: Stream;
  readonly lane: RelayScheduler;
}

/** A relayed connection, as the relay sees it: the two streams between which it forwards bytes. */
type Passage = readonly [from: Leg, to: Leg];

const answerTimeoutMs = 5_000;
/** The stream limit per neighbour and direction, which exceeds the maximum cluster size. */
const maxStreams = 64;
/** How long to keep relaying for a removed member, so that it still receives the entry that removed it. */
const lastEntriesMs = 1_000;
const agreed = new Uint8Array(0);

/**
 * `/raftpad/carry/1` connects two members through a common neighbour, the relay, which forwards their bytes. Noise runs
 * end to end, so the relay can neither read nor modify them. All three must regard each other as members.
 */
export class RelayProtocol {
  readonly #host: Host;
  readonly #directory: Pick<PeerDirectory, 'membershipOf'>;
  readonly #neighbours: Pick<NeighboursProtocol, 'connectionWith'>;
  readonly #notices: MisbehaviourReporter;
  readonly #lanes = new WeakMap<Connection, RelayScheduler>();
  readonly #passages = new Set<Passage>();
  readonly #asks = new RateLimit({ burst: 100, perSecond: 10 });

  constructor(
    host: Host,
    directory: Pick<PeerDirectory, 'membershipOf'>,
    neighbours: Pick<NeighboursProtocol, 'connectionWith'>,
    notices: MisbehaviourReporter,
  ) {
    this.#host = host;
    this.#directory = directory;
    this.#neighbours = neighbours;
    this.#notices = notices;
  }

  async start(): Promise<void> {
    const handler = (stream: Stream, connection: Connection): void => void this.#answer(stream, connection);
    const limits = { maxInboundStreams: maxStreams, maxOutboundStreams: maxStreams };
    await this.#host.libp2p.handle(this.#host.protocols.relay, handler, limits);
  }

  /** Stops relaying for laptops that are no longer members. */
  membersChanged(): void {
    const isOutdated = (passage: Passage): boolean => passage.some(({ neighbour }) => !this.#isMember(neighbour));
    if ([...this.#passages].some(isOutdated)) setTimeout(() => this.#closeWhere(isOutdated), lastEntriesMs).unref();
  }

  /** Opens a connection through any of `relays`, which are sorted best first. Throws UnreachableError. */
  connect(
    peer: MemberId,
    relays: readonly MemberId[],
    signal: AbortSignal,
    timeouts: DialTimeouts,
  ): Promise<Connection> {
    const dial = async (relay: MemberId, until: AbortSignal, onReached: () => void): Promise<Connection> => {
      const { stream, lane } = await this.#ask(relay, { type: 'to', member: peer }, until);
      onReached();
      try {
        const relayed = new RelayedConnection(stream, lane, { relay, peer });
        return await this.#host.internals.upgrader.upgradeOutbound(relayed, { signal: until });
      } catch (error) {
        stream.abort(new Error(reasonOf(error)));
        throw error;
      }
    };
    return new DialRace(relays, dial, timeouts).run(signal);
  }

  /** Sends a relay request, and resolves once the neighbour accepts. A neighbour refuses by resetting the stream. */
  async #ask(neighbour: MemberId, ask: RelayRequest, signal: AbortSignal): Promise<Leg> {
    const connection = this.#neighbours.connectionWith(neighbour);
    if (connection === null) throw new UnreachableError('no neighbour');
    const stream = await connection.newStream(this.#host.protocols.relay, { signal });
    try {
      await exchangeFrames(stream, encodeRelayRequest(ask), networkLimits.publicFrameBytes, signal);
    } catch (error) {
      stream.abort(new Error(reasonOf(error)));
      throw new UnreachableError(`the neighbour did not agree: ${reasonOf(error)}`);
    }
    return this.#legOf(stream, connection);
  }

  async #answer(stream: Stream, connection: Connection): Promise<void> {
    const peer = asMemberId(connection.remotePeer.toString());
    if (!this.#isMember(peer)) {
      stream.abort(new ProtocolError('members only'));
      this.#notices.raise('stranger-refused', peer, 'it opened the carry protocol, which is for members only');
      return;
    }
    using timed = timeout(null, answerTimeoutMs);
    try {
      // A peer on a relayed connection isn't a neighbour, so nothing is relayed twice.
      if (this.#neighbours.connectionWith(peer) !== connection) throw new UnreachableError('no neighbour');
      if (!this.#asks.take(peer, performance.now())) throw new UnreachableError('too many requests');
      const { type, member } = decodeRelayRequest(
        await readFrame(stream, networkLimits.publicFrameBytes, timed.signal),
      );
      if (member === peer || !this.#isMember(member)) throw new UnreachableError('no other member');
      const leg = this.#legOf(stream, connection);
      await (type === 'to' ? this.#passOn(leg, member, timed.signal) : this.#accept(leg, member, timed.signal));
    } catch (error) {
      if (error instanceof DecodeError || error instanceof ProtocolError) {
        this.#notices.raise('bad-frame', peer, `carry: ${error.message}`);
      }
      stream.abort(new Error(reasonOf(error)));
    }
  }

  async #accept({ neighbour, stream, lane }: Leg, peer: MemberId, signal: AbortSignal): Promise<void> {
    writeFrame(stream, agreed);
    const relayed = new RelayedConnection(stream, lane, { relay: neighbour, peer });
    await this.#host.internals.upgrader.upgradeInbound(relayed, { signal });
  }

  async #passOn(from: Leg, target: MemberId, signal: AbortSignal): Promise<void> {
    const to = await this.#ask(target, { type: 'from', member: from.neighbour }, signal);
    // A member uses only one passage per peer, so any older one has been abandoned.
    this.#closeWhere(([first, second]) => first.neighbour === from.neighbour && second.neighbour === target);
    const passage: Passage = [from, to];
    this.#passages.add(passage);
    from.stream.addEventListener('message', ({ data }) => to.lane.send(to.stream, data));
    to.stream.addEventListener('message', ({ data }) => from.lane.send(from.stream, data));
    for (const { stream } of passage) onStreamEnd(stream, () => this.#close(passage));
    writeFrame(from.stream, agreed);
    // A member may have been removed while the request was in progress.
    this.membersChanged();
  }

  #closeWhere(isOver: (passage: Passage) => boolean): void {
    for (const passage of this.#passages) if (isOver(passage)) this.#close(passage);
  }

  #close(passage: Passage): void {
    this.#passages.delete(passage);
    for (const { stream } of passage) stream.abort(new Error('no longer carried'));
  }

  #legOf(stream: Stream, connection: Connection): Leg {
    skipEventsWithoutListeners(stream);
    // Bound the write buffer, because a neighbour could send acknowledgements without ever extending this stream's
    // window.
    stream.maxWriteBufferLength = 2 * networkLimits.relayWindowBytes;
    const lane = this.#lanes.getOrInsertComputed(connection, () => new RelayScheduler(() => ping(connection)));
    return { neighbour: asMemberId(connection.remotePeer.toString()), stream, lane };
  }

  #isMember(peer: MemberId): boolean {
    return this.#directory.membershipOf(peer).type === 'member';
  }
}
