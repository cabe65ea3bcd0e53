import type { Connection, Stream } from '@libp2p/interface';
import { ProtocolError, reasonOf, UnreachableError } from '../errors.ts';
import type { MisbehaviourReporter } from '../shared/misbehaviour-reporter.ts';
import { RateLimit } from '../shared/rate-limit.ts';
import { timeout } from '../shared/timeout.ts';
import { exchangeLastFrames, readFrame, writeFrame } from '../transport/framing.ts';
import type { Host } from '../transport/host.ts';
import { networkLimits, protocols } from '../protocols.ts';

/** `untested` means that the peer refused. */
export type EchoOutcome = 'passed' | 'lost' | 'untested';

const echoBytes = networkLimits.publicFrameBytes;
const timeoutMs = 6_000;
/**
 * A failure within this time counts as a refusal. A later one counts as packet loss, since it may be the keep-alive
 * closing a stuck connection.
 */
const lostAfterMs = 4_000;

/**
 * `/raftpad/echo/1` echoes one frame. Some hotel networks and VPNs drop only full-sized packets, so that greetings and
 * heartbeats get through but a page of text never does. It is open to anyone, because the response is no larger than
 * the request and reveals nothing.
 */
export class EchoProtocol {
  readonly #host: Host;
  readonly #notices: MisbehaviourReporter;
  readonly #perPeer = new RateLimit({ burst: 8, perSecond: 1 });

  constructor(host: Host, notices: MisbehaviourReporter) {
    this.#host = host;
    this.#notices = notices;
  }

  async start(): Promise<void> {
    const handler = (stream: Stream, { remotePeer }: Connection): void =>
      void this.#answer(stream, remotePeer.toString());
    await this.#host.libp2p.handle(this.#host.protocols.echo, handler, { maxInboundStreams: 2, maxOutboundStreams: 4 });
  }

  async #answer(stream: Stream, peer: string): Promise<void> {
    using timed = timeout(null, timeoutMs);
    try {
      if (!this.#perPeer.take(peer, performance.now())) throw new UnreachableError('too many echoes');
      const frame = await readFrame(stream, echoBytes, timed.signal);
      if (frame.length < echoBytes) throw new ProtocolError('the frame is too short');
      writeFrame(stream, frame);
      await stream.close({ signal: timed.signal });
    } catch (error) {
      if (error instanceof ProtocolError) this.#notices.raise('bad-frame', peer, `echo: ${error.message}`);
      stream.abort(new Error(reasonOf(error)));
    }
  }
}

/**
 * Tests whether large packets get through. Prefer a dedicated connection, because a lost packet blocks all its streams.
 * Never rejects.
 */
export async function requestEcho(connection: Connection, signal: AbortSignal): Promise<EchoOutcome> {
  using timed = timeout(signal, timeoutMs);
  let sentAtMs = Infinity;
  try {
    // Opening the stream proves that small packets get through.
    const stream = await connection.newStream(protocols.echo, { signal: timed.signal });
    timed.restart(timeoutMs);
    sentAtMs = performance.now();
    const answer = await exchangeLastFrames(stream, new Uint8Array(echoBytes), echoBytes, timed.signal);
    return answer.length === echoBytes ? 'passed' : 'untested';
  } catch {
    return !signal.aborted && performance.now() - sentAtMs >= lostAfterMs ? 'lost' : 'untested';
  }
}
