import type { Connection, Stream } from '@libp2p/interface';
import { untilNextBeatMs } from '../shared/beat.ts';
import { ProtocolError } from '../errors.ts';
import { detectNewerVersion, isUnsupported, type VersionMismatch } from '../shared/protocol-versions.ts';
import { decodePeerFrame, encodePeerFrame } from '../codec/frame-codec.ts';
import { FramedStream } from '../transport/framed-stream.ts';
import { lastReadMs } from '../transport/stream-activity.ts';
import { timeout } from '../shared/timeout.ts';
import { networkLimits } from '../protocols.ts';
import type { NearbyPeer, PeerFrame } from '../types.ts';
import { smallClusterMaxLinks, KeepAlive, keepAliveFrame, defaultSilenceMs } from './keep-alive.ts';

/** Connects to the peer of a link. */
export interface PeerDialer {
  /** The name of the raft stream's protocol. */
  readonly protocol: string;
  /** May return a connection through a relay. */
  connect(signal: AbortSignal): Promise<Connection>;
  connectDirectly(signal: AbortSignal): Promise<Connection>;
  sayHello(connection: Connection, signal: AbortSignal): Promise<NearbyPeer>;
}

interface PeerContact {
  /** Null if no stream is open. */
  readonly connection: Connection | null;
  /** When data last arrived on any stream, as a `performance.now()` time. */
  readonly heardAtMs: number;
}

export interface PeerLinkListener {
  onConnected(connection: Connection): void;
  onDisconnected(): void;
  /** The stream on `connection` may be broken. Called every second until it responds or closes. */
  onOverdue(connection: Connection): void;
  onAnswered(): void;
  onFrame(frame: PeerFrame): void;
  onBadFrame(reason: string): void;
  /** The peer is a member, but speaks a different version of this protocol. */
  onVersionMismatch(mismatch: VersionMismatch): void;
}

const attemptTimeoutMs = 10_000;
const firstFrameTimeoutMs = 5_000;
const firstRetryMs = 100;
const longestRetryMs = 5_000;
/**
 * After about a minute of failures, the peer is probably elsewhere. It dials us and announces itself when it returns, so
 * retrying often would only drain the battery.
 */
const failuresUntilAway = 20;
const awayRetryMs = 30_000;
/** The acceptor dials after this delay. Otherwise both sides would dial at the same time. */
const acceptorDelayMs = 700;
/** Shortest time between two attempts. */
const minRetryMs = 250;
/** The pause between two attempts to replace a relayed connection. */
const directRetryMs = 10_000;
const failuresBeforeVersionCheck = 3;
/** If a stream stayed open for at least this long, we reconnect without backoff when it closes. */
const stableAfterMs = 5_000;
/** Connection attempts are staggered over this much time for each link beyond `smallClusterMaxLinks`. */
const turnMs = 300;

export const dialStaggerMs = (linkCount: number): number => Math.max(0, linkCount - smallClusterMaxLinks) * turnMs;

interface OpenStream {
  readonly frames: FramedStream;
  readonly keepAlive: KeepAlive;
  readonly connection: Connection;
  readonly openedAtMs: number;
  /** The first keep-alive frame was exchanged. */
  ready: boolean;
}

/**
 * Keeps the raft stream to one other member open.
 *
 * - **Opening.** The side with the smaller PeerId opens the stream, so there is never one in each direction. If the
 *   stream is missing, the other side sends a hello, dialling if necessary, and the smaller PeerId opens the stream
 *   over that connection. Only one side therefore needs to know the other's address.
 * - **Ready.** The acceptor sends an empty frame first. The stream only counts as open after that frame, because a
 *   dialler doesn't learn straight away that its connection was rejected.
 * - **Overdue.** A silent stream is closed after 5 s (see `KeepAlive`), or as soon as a relay reaches the peer. If
 *   either laptop's Wi-Fi has merely stalled, no relay gets through either, and the stream stays open.
 * - **Relayed.** While the stream runs through a relay, both sides keep dialling, and switch to a direct connection
 *   once one succeeds.
 * - **Many links.** In a large cluster, a laptop staggers its handshakes over several seconds, except with peers that
 *   it has a frame for, such as a leader's followers.
 */
export class PeerLink {
  readonly #opensStream: boolean;
  readonly #linkCount: () => number;
  readonly #dialer: PeerDialer;
  readonly #listener: PeerLinkListener;
  #open: OpenStream | null = null;
  #attempt: AbortController | null = null;
  #attemptedAtMs = -Infinity;
  #heardAtMs = -Infinity;
  #failures = 0;
  /** When the next attempt would be due without staggering. Null if it has not been staggered. */
  #dueAtMs: number | null = null;
  #retry: NodeJS.Timeout | null = null;
  #closed = false;

  /** @param linkCount returns the number of this laptop's links */
  constructor(
    role: 'opens-stream' | 'accepts-stream',
    dialer: PeerDialer,
    listener: PeerLinkListener,
    linkCount: () => number = () => 1,
  ) {
    this.#linkCount = linkCount;
    this.#opensStream = role === 'opens-stream';
    this.#dialer = dialer;
    this.#listener = listener;
    this.#scheduleFirstAttempt();
  }

  get connected(): boolean {
    return this.#open?.ready ?? false;
  }

  get contact(): PeerContact {
    return { connection: this.#open?.ready === true ? this.#open.connection : null, heardAtMs: this.#heardAtMs };
  }

  send(frame: PeerFrame): boolean {
    if (this.#dueAtMs !== null) this.#schedule(Math.max(0, this.#dueAtMs - performance.now()));
    if (this.#open === null || !this.#open.ready) return false;
    this.#open.keepAlive.sending();
    return this.#open.frames.send(encodePeerFrame(frame));
  }

  /** Retries without backoff, because the peer has shown a sign of life. */
  retryNow(): void {
    if (!this.#wantsAttempt || !this.#opensStream) return;
    this.#failures = 0;
    this.#scheduleSoon();
  }

  /** Called on a hello from the peer. If it came over a different connection, the stream's connection may be dead. */
  onHelloFrom(connection: Connection): void {
    if (connection !== this.#open?.connection) this.#open?.keepAlive.suspect();
    this.retryNow();
  }

  /** Called when the peer's or this laptop's addresses change, or this laptop wakes from sleep. */
  onAddressChange(): void {
    if (this.#closed) return;
    this.#failures = 0;
    this.#open?.keepAlive.suspect();
    if (this.#wantsAttempt) this.#scheduleSoon();
    else this.#attempt?.abort();
  }

  /** Called when either side opens a relayed connection, which takes over if the current stream is silent. */
  onRelayed(): void {
    const open = this.#open;
    if (open !== null && performance.now() - Math.max(open.openedAtMs, this.#heardAtMs) >= defaultSilenceMs) drop(open);
    if (this.#opensStream) this.onAddressChange();
  }

  /**
   * Call this when the network may have changed. Probes an idle stream, and tries to replace a relayed one with a
   * direct one.
   */
  check(): void {
    if (this.#open === null) return;
    this.#open.keepAlive.wake();
    if (this.#wantsAttempt) this.#scheduleSoon();
  }

  /** True if no attempt is in progress and the stream is missing or relayed. */
  get #wantsAttempt(): boolean {
    return !this.#closed && this.#attempt === null && this.#open?.connection.direct !== true;
  }

  /** Accepts a stream opened by the peer. It replaces any older one, which the peer must have abandoned. */
  accept(stream: Stream, connection: Connection): void {
    if (this.#closed || this.#opensStream) {
      stream.abort(new ProtocolError('the smaller PeerId opens the stream'));
      return;
    }
    const open = this.#adopt(stream, connection);
    open.frames.send(keepAliveFrame);
    this.#becomeReady(open);
    this.#retryUnlessDirect();
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#dueAtMs = null;
    if (this.#retry !== null) clearTimeout(this.#retry);
    this.#attempt?.abort();
    this.#open?.frames.close();
  }

  #scheduleFirstAttempt(): void {
    this.#scheduleInTurn(this.#opensStream ? 0 : acceptorDelayMs);
  }

  #scheduleInTurn(delayMs: number): void {
    const spreadMs = dialStaggerMs(this.#linkCount());
    this.#schedule(delayMs + spreadMs * (Math.random() + (this.#opensStream ? 0 : 1)));
    if (spreadMs > 0) this.#dueAtMs = performance.now() + delayMs;
  }

  #scheduleSoon(): void {
    this.#schedule(Math.max(0, this.#attemptedAtMs + minRetryMs - performance.now()));
  }

  #schedule(delayMs: number): void {
    this.#dueAtMs = null;
    if (this.#retry !== null) clearTimeout(this.#retry);
    this.#retry = setTimeout(() => void this.#connect(), delayMs);
  }

  #scheduleRetry(): void {
    if (this.#failures >= failuresUntilAway)
      return this.#scheduleInTurn(untilNextBeatMs(performance.now(), awayRetryMs));
    const backoffMs = Math.min(longestRetryMs, firstRetryMs * 2 ** this.#failures);
    this.#failures += 1;
    const delayMs = Math.max(backoffMs, this.#opensStream ? 0 : acceptorDelayMs);
    this.#scheduleInTurn(jittered(delayMs));
  }

  async #connect(): Promise<void> {
    this.#dueAtMs = null;
    if (!this.#wantsAttempt) return;
    const attempt = new AbortController();
    this.#attempt = attempt;
    this.#attemptedAtMs = performance.now();
    const timed = timeout(attempt.signal, attemptTimeoutMs);
    try {
      const dial =
        this.#open === null ? this.#dialer.connect(timed.signal) : this.#dialer.connectDirectly(timed.signal);
      const connection = await dial;
      // Only a response to our hello proves that the connection was accepted. The peer rejects streams from
      // non-members.
      const { membership } = await this.#dialer.sayHello(connection, timed.signal);
      if (membership.type !== 'member') return;
      if (!this.#opensStream) return await this.#checkVersion(connection, timed.signal);
      const stream = await this.#openOver(connection, timed.signal);
      if (attempt.signal.aborted) stream.abort(new Error('no longer needed'));
      else this.#awaitFirstFrame(this.#adopt(stream, connection));
    } catch {
      // The attempt is retried below.
    } finally {
      timed.clear();
      this.#attempt = null;
      this.#retryUnlessDirect();
    }
  }

  async #openOver(connection: Connection, signal: AbortSignal): Promise<Stream> {
    try {
      return await connection.newStream(this.#dialer.protocol, { signal });
    } catch (error) {
      if (isUnsupported(error)) {
        this.#listener.onVersionMismatch(await detectNewerVersion(connection, this.#dialer.protocol, signal));
      }
      throw error;
    }
  }

  /** After repeated failures, checks whether the peer isn't opening the stream because it has a newer protocol version. */
  async #checkVersion(connection: Connection, signal: AbortSignal): Promise<void> {
    if (this.#failures < failuresBeforeVersionCheck) return;
    const mismatch = await detectNewerVersion(connection, this.#dialer.protocol, signal);
    if (mismatch === 'newer' && this.#open === null) this.#listener.onVersionMismatch(mismatch);
  }

  #retryUnlessDirect(): void {
    if (!this.#wantsAttempt) return;
    if (this.#open === null) this.#scheduleRetry();
    else this.#scheduleInTurn(jittered(directRetryMs));
  }

  #adopt(stream: Stream, connection: Connection): OpenStream {
    this.#open?.frames.close();
    const frames = new FramedStream(stream, {
      maxFrameBytes: networkLimits.raftFrameBytes,
      maxQueuedBytes: networkLimits.sendQueueBytes,
      onBytes: () => this.#onBytes(open),
      onFrame: (bytes) => this.#onFrame(open, bytes),
      onBroken: (reason) => this.#listener.onBadFrame(reason),
      onClosed: () => this.#onClosed(open),
    });
    const keepAlive = new KeepAlive(frames, this.#linkCount, {
      onOverdue: () => this.#listener.onOverdue(connection),
      onAnswered: () => this.#listener.onAnswered(),
      onDead: () => drop(open),
      lastReadMs: () => lastReadMs(connection),
    });
    const open: OpenStream = { frames, keepAlive, connection, openedAtMs: performance.now(), ready: false };
    this.#open = open;
    return open;
  }

  #awaitFirstFrame(open: OpenStream): void {
    setTimeout(() => {
      if (!open.ready) open.frames.close();
    }, firstFrameTimeoutMs).unref();
  }

  #becomeReady(open: OpenStream): void {
    open.ready = true;
    this.#listener.onConnected(open.connection);
  }

  #onBytes(open: OpenStream): void {
    this.#heardAtMs = performance.now();
    open.keepAlive.heard();
  }

  #onFrame(open: OpenStream, bytes: Uint8Array): void {
    if (!open.keepAlive.take(bytes)) {
      if (!open.ready) throw new ProtocolError('a message came before the first keep-alive frame');
      this.#listener.onFrame(decodePeerFrame(bytes));
    } else if (!open.ready) {
      this.#becomeReady(open);
    }
  }

  #onClosed(open: OpenStream): void {
    open.keepAlive.stop();
    if (this.#open !== open) return;
    this.#open = null;
    if (open.ready) this.#listener.onDisconnected();
    if (this.#closed) return;
    if (performance.now() - open.openedAtMs < stableAfterMs) {
      this.#scheduleRetry();
    } else {
      this.#failures = 0;
      this.#scheduleFirstAttempt();
    }
  }
}

/** Adds jitter, because all members notice a restarted peer at the same moment and should not dial it at once. */
function jittered(delayMs: number): number {
  return delayMs * (0.5 + Math.random() / 2);
}

/** Closes a stream along with its connection, so that the next attempt does not reuse a dead connection. */
function drop({ frames, connection }: OpenStream): void {
  frames.close();
  connection.abort(new Error('the peer is silent'));
}
