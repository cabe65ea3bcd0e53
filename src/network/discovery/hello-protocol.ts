import type { Connection, Stream } from '@libp2p/interface';
import { asMemberId } from '../../raft/types.ts';
import type { MemberId } from '../../raft/types.ts';
import { DecodeError } from '../../wire/checks.ts';
import { decodeHello, encodeHello, fieldLimits } from '../codec/frame-codec.ts';
import type { HelloMessage } from '../codec/frame-codec.ts';
import { IncompatibleVersionError, ProtocolError, reasonOf, UnreachableError } from '../errors.ts';
import type { MisbehaviourReporter } from '../shared/misbehaviour-reporter.ts';
import { detectNewerVersion, isUnsupported, type VersionMismatch } from '../shared/protocol-versions.ts';
import { RateLimit, remoteHost } from '../shared/rate-limit.ts';
import { timeout } from '../shared/timeout.ts';
import { parseAddress } from '../transport/addresses.ts';
import { exchangeLastFrames, readFrame, writeFrame } from '../transport/framing.ts';
import type { Host } from '../transport/host.ts';
import { networkLimits } from '../protocols.ts';
import { blankHello, withoutNames } from '../types.ts';
import type { HelloInfo, LocalMember, MembershipStatus, NearbyPeer, PeerListener } from '../types.ts';

export interface HelloListener {
  ownAddresses(): readonly string[];
  /**
   * @param sent the hello that this laptop sent
   * @param roundTripMs null if the peer initiated the exchange
   */
  onHello(peer: NearbyPeer, sent: HelloMessage, connection: Connection, roundTripMs: number | null): void;
  /** The peer runs another version of the hello protocol. */
  onHelloUnsupported(peer: MemberId, mismatch: VersionMismatch): void;
}

/** `/raftpad/hello/1`: two apps exchange their names, clusters, addresses and memberships. */
export class HelloProtocol {
  readonly #host: Host;
  readonly #member: LocalMember;
  readonly #peers: Pick<PeerListener, 'onAdmissions'>;
  readonly #notices: MisbehaviourReporter;
  readonly #listener: HelloListener;
  readonly #perPeer = new RateLimit({ burst: 30, perSecond: 3 });
  readonly #perAddress = new RateLimit({ burst: 300, perSecond: 60 });

  constructor(
    host: Host,
    member: LocalMember,
    peers: Pick<PeerListener, 'onAdmissions'>,
    notices: MisbehaviourReporter,
    listener: HelloListener,
  ) {
    this.#host = host;
    this.#member = member;
    this.#peers = peers;
    this.#notices = notices;
    this.#listener = listener;
  }

  async start(): Promise<void> {
    const handler = (stream: Stream, connection: Connection): void => void this.#answer(stream, connection);
    await this.#host.libp2p.handle(this.#host.protocols.hello, handler, {
      maxInboundStreams: 4,
      maxOutboundStreams: 4,
    });
  }

  /** Whether `peer` gets a blank hello, because this laptop runs with `--announce` and does not know it. */
  isHiddenFrom(peer: MemberId): boolean {
    return this.#host.isAnnounced && !this.#member.knows(peer);
  }

  /** Returns the part of this laptop's hello that `peer` may see. */
  infoFor(peer: MemberId, whole = this.#member.hello()): HelloInfo {
    return this.#member.showsNamesTo(peer) ? whole : withoutNames(whole);
  }

  /**
   * Sends a hello to an address that the user typed. Throws BadAddressError, UnreachableError or
   * IncompatibleVersionError.
   */
  async sayAt(address: string, signal: AbortSignal): Promise<NearbyPeer> {
    const target = parseAddress(address);
    using timed = timeout(signal, 2 * networkLimits.helloTimeoutMs);
    try {
      const peer = await this.#connectAndSay(target, timed.signal);
      return { ...peer, addresses: [target, ...peer.addresses] };
    } catch (error) {
      if (!(error instanceof UnreachableError) || error instanceof IncompatibleVersionError) throw error;
      throw new UnreachableError(`No Raftpad answers at ${address.trim()}. (${error.message})`);
    }
  }

  async #connectAndSay(target: string, signal: AbortSignal): Promise<NearbyPeer> {
    const beganAtMs = Date.now();
    const connection = await this.#host.connectTo(target, signal);
    try {
      return await this.say(connection, signal);
    } catch (error) {
      const wasOpenBefore = connection.timeline.open < beganAtMs;
      const isFinal =
        signal.aborted || error instanceof IncompatibleVersionError || !(error instanceof UnreachableError);
      if (isFinal || !wasOpenBefore) throw error;
      // An older connection may be dead: try a new one.
      connection.abort(new Error('no answer on this connection'));
      return await this.say(await this.#host.connectTo(target, signal), signal);
    }
  }

  /** Throws UnreachableError (including for an invalid response) or IncompatibleVersionError. */
  async say(connection: Connection, signal: AbortSignal): Promise<NearbyPeer> {
    const peer = asMemberId(connection.remotePeer.toString());
    using timed = timeout(signal, networkLimits.helloTimeoutMs);
    try {
      const stream = await connection.newStream(this.#host.protocols.hello, { signal: timed.signal });
      const sentAtMs = performance.now();
      const ownHello = this.#ownHello(peer, this.#member.membershipOf(peer));
      const reply = await exchangeLastFrames(
        stream,
        encodeHello(ownHello),
        networkLimits.publicFrameBytes,
        timed.signal,
      );
      const roundTripMs = performance.now() - sentAtMs;
      const hello = decodeHello(reply);
      this.#reportAdmissions(peer, hello);
      const nearby = nearbyPeer(peer, hello);
      this.#listener.onHello(nearby, ownHello, connection, roundTripMs);
      return nearby;
    } catch (error) {
      if (isUnsupported(error)) {
        const mismatch = await detectNewerVersion(connection, this.#host.protocols.hello, timed.signal);
        this.#listener.onHelloUnsupported(peer, mismatch);
        throw new IncompatibleVersionError(mismatch);
      }
      // A laptop that slept or moved leaves a connection that looks open. Close it, so that nobody uses it again.
      if (timed.signal.aborted && !signal.aborted) connection.abort(new Error('the peer is silent'));
      if (error instanceof DecodeError) this.#notices.raise('bad-frame', peer, `hello answer: ${error.message}`);
      throw new UnreachableError(`The peer did not answer our hello: ${reasonOf(error)}.`);
    }
  }

  async #answer(stream: Stream, connection: Connection): Promise<void> {
    const peer = asMemberId(connection.remotePeer.toString());
    using timed = timeout(null, networkLimits.helloTimeoutMs);
    try {
      if (!this.#mayAnswer(peer, remoteHost(connection))) throw new UnreachableError('too many hellos');
      const hello = decodeHello(await readFrame(stream, networkLimits.publicFrameBytes, timed.signal));
      this.#reportAdmissions(peer, hello);
      const ownHello = this.#ownHello(peer, this.#member.membershipOf(peer, hello.info.cluster));
      writeFrame(stream, encodeHello(ownHello));
      this.#listener.onHello(nearbyPeer(peer, hello), ownHello, connection, null);
      await stream.close({ signal: timed.signal });
    } catch (error) {
      if (error instanceof DecodeError || error instanceof ProtocolError) {
        this.#notices.raise('bad-frame', peer, `hello: ${error.message}`);
      }
      stream.abort(new Error(reasonOf(error)));
    }
  }

  /** Applies the rate limits, making sure that strangers at a member's IP address cannot use up that member's allowance. */
  #mayAnswer(peer: MemberId, address: string): boolean {
    const nowMs = performance.now();
    return this.#perPeer.take(peer, nowMs) && (this.#member.knows(peer) || this.#perAddress.take(address, nowMs));
  }

  #reportAdmissions(peer: MemberId, { admissions }: HelloMessage): void {
    if (admissions.length > 0) this.#peers.onAdmissions(peer, admissions);
  }

  #ownHello(peer: MemberId, membership: MembershipStatus): HelloMessage {
    // Even a blank hello includes the membership, so that a removed laptop learns of its removal.
    if (this.isHiddenFrom(peer)) return { info: blankHello, addresses: [], admissions: [], membership };
    const addresses = this.#listener.ownAddresses();
    const admissions = this.#member.admissionsFor(peer).slice(0, fieldLimits.admissions);
    return { info: this.infoFor(peer), addresses, admissions, membership };
  }
}

function nearbyPeer(peer: MemberId, { info, addresses, membership }: HelloMessage): NearbyPeer {
  return { ...info, peer, membership, addresses };
}
