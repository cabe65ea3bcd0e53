import { isIP } from 'node:net';
import type { Connection, Stream } from '@libp2p/interface';
import { asMemberId } from '../../raft/types.ts';
import type { MemberId } from '../../raft/types.ts';
import { DecodeError } from '../../wire/checks.ts';
import { listenMultiaddr } from '../transport/addresses.ts';
import { probePort } from './dial-probe.ts';
import { ProtocolError, reasonOf, UnreachableError } from '../errors.ts';
import { exchangeLastFrames, readFrame, writeFrame } from '../transport/framing.ts';
import type { Host } from '../transport/host.ts';
import { isOwnAddress } from '../transport/interface-watcher.ts';
import type { MisbehaviourReporter } from '../shared/misbehaviour-reporter.ts';
import { isUnsupported } from '../shared/protocol-versions.ts';
import { RateLimit } from '../shared/rate-limit.ts';
import { decodeReachAnswer, decodeReachAsk, encodeReachAnswer, encodeReachAsk, lowestPort } from './reach-codec.ts';
import type { ReachAnswer } from './reach-codec.ts';
import { timeout } from '../shared/timeout.ts';
import { networkLimits } from '../protocols.ts';
import type { PeerDirectory } from '../types.ts';

export type Reachability =
  | ReachAnswer
  /** The dial failed because the peer only sees the address of this laptop's NAT router. */
  | { readonly outcome: 'behind-router'; readonly tookMs: number; readonly host: string }
  /** The peer's version cannot dial back, or the peer did not answer in time. */
  | { readonly outcome: 'unsupported' | 'silent'; readonly tookMs: number; readonly host: string };

const dialTimeoutMs = 3_000;
const handshakeTimeoutMs = 3_000;
const answerTimeoutMs = dialTimeoutMs + handshakeTimeoutMs + 2_000;
const maxDials = 4;

/**
 * `/raftpad/reach/1` asks a peer to dial back on a new connection and report the result. This detects a local firewall
 * that blocks incoming connections while outgoing ones still work.
 *
 * It is open to anyone, because laptops without a cluster need it most. A member running with `--announce` only serves
 * members.
 *
 * It cannot be used to scan other hosts. The peer only dials the existing connection's address, which the TCP handshake
 * has verified, and never a well-known port. Dials are rate-limited, and the response only says whether the requester
 * or someone else is listening.
 */
export class ReachProtocol {
  readonly #host: Host;
  readonly #directory: Pick<PeerDirectory, 'membershipOf'>;
  readonly #notices: MisbehaviourReporter;
  readonly #perPeer = new RateLimit({ burst: 4, perSecond: 1 / 5 });
  readonly #perAddress = new RateLimit({ burst: 12, perSecond: 1 / 2 });
  readonly #total = new RateLimit({ burst: 30, perSecond: 2 });
  readonly #dialing = new Set<MemberId>();

  constructor(host: Host, directory: Pick<PeerDirectory, 'membershipOf'>, notices: MisbehaviourReporter) {
    this.#host = host;
    this.#directory = directory;
    this.#notices = notices;
  }

  async start(): Promise<void> {
    const handler = (stream: Stream, connection: Connection): void => void this.#answer(stream, connection);
    await this.#host.libp2p.handle(this.#host.protocols.reach, handler, {
      maxInboundStreams: 2,
      maxOutboundStreams: 4,
    });
  }

  /** Asks the peer to dial back to `port`. Throws UnreachableError only if `signal` aborts. */
  async ask(connection: Connection, port: number, signal: AbortSignal): Promise<Reachability> {
    using timed = timeout(signal, answerTimeoutMs);
    const askedAtMs = performance.now();
    try {
      const stream = await connection.newStream(this.#host.protocols.reach, { signal: timed.signal });
      const request = encodeReachAsk({ port });
      const frame = await exchangeLastFrames(stream, request, networkLimits.publicFrameBytes, timed.signal);
      const answer = decodeReachAnswer(frame);
      return isBehindRouter(answer) ? { ...answer, outcome: 'behind-router' } : answer;
    } catch (error) {
      if (signal.aborted) throw new UnreachableError('cancelled');
      if (error instanceof DecodeError) {
        this.#notices.raise('bad-frame', connection.remotePeer.toString(), `reach answer: ${error.message}`);
      }
      const tookMs = performance.now() - askedAtMs;
      return { outcome: isUnsupported(error) ? 'unsupported' : 'silent', tookMs, host: '' };
    }
  }

  async #answer(stream: Stream, connection: Connection): Promise<void> {
    const peer = asMemberId(connection.remotePeer.toString());
    using timed = timeout(null, answerTimeoutMs);
    try {
      const { port } = decodeReachAsk(await readFrame(stream, networkLimits.publicFrameBytes, timed.signal));
      writeFrame(stream, encodeReachAnswer(await this.#dialBack(peer, hostOf(connection), port, timed.signal)));
      await stream.close({ signal: timed.signal });
    } catch (error) {
      if (error instanceof DecodeError || error instanceof ProtocolError) {
        this.#notices.raise('bad-frame', peer, `reach: ${error.message}`);
      }
      stream.abort(new Error(reasonOf(error)));
    }
  }

  async #dialBack(peer: MemberId, host: string | null, port: number, signal: AbortSignal): Promise<ReachAnswer> {
    if (host === null) return { outcome: 'failed', tookMs: 0, host: '' };
    const nowMs = performance.now();
    const membership = this.#directory.membershipOf(peer).type;
    const isAllowed =
      (membership === 'member' || (membership === 'stranger' && !this.#host.isAnnounced)) &&
      this.#dialing.size < maxDials &&
      !this.#dialing.has(peer) &&
      this.#perPeer.take(peer, nowMs) &&
      this.#perAddress.take(host, nowMs) &&
      this.#total.take('', nowMs);
    if (!isAllowed) return { outcome: 'busy', tookMs: 0, host };
    this.#dialing.add(peer);
    try {
      const dialed = await probePort({ host, port }, { timeoutMs: dialTimeoutMs, signal });
      if (dialed.outcome !== 'connected') return { ...dialed, host };
      const listener = await this.#identify(host, port, signal);
      return { outcome: listener === peer ? 'connected' : 'other-peer', tookMs: dialed.tookMs, host };
    } finally {
      this.#dialing.delete(peer);
    }
  }

  /** Returns null if no Raftpad answers. */
  async #identify(host: string, port: number, signal: AbortSignal): Promise<MemberId | null> {
    using timed = timeout(signal, handshakeTimeoutMs);
    try {
      const connection = await this.#host.dialDedicated(listenMultiaddr(host, port), timed.signal);
      connection.abort(new Error('done'));
      return asMemberId(connection.remotePeer.toString());
    } catch {
      return null;
    }
  }
}

function isBehindRouter({ outcome, host }: ReachAnswer): boolean {
  const hasFailed = ['no-answer', 'refused', 'no-route', 'other-peer'].includes(outcome);
  return hasFailed && isIP(host) !== 0 && !isOwnAddress(host);
}

/** Whether peers are willing to dial back to this port. */
export const isReachable = (port: number): boolean => port >= lowestPort;

/** Returns the remote IP address. */
function hostOf(connection: Connection): string | null {
  const [component] = connection.remoteAddr.getComponents();
  if (component?.value === undefined) return null;
  if (component.name === 'ip6') return component.value.replace(/^::ffff:(?=\d+\.)/i, '');
  return component.name === 'ip4' ? component.value : null;
}
