import type { Connection, Stream } from '@libp2p/interface';
import { asMemberId } from '../../raft/types.ts';
import type { MemberId } from '../../raft/types.ts';
import { ProtocolError, reasonOf, SnapshotBrokenOffError, UnreachableError } from '../errors.ts';
import type { Host } from '../transport/host.ts';
import type { MisbehaviourReporter } from '../shared/misbehaviour-reporter.ts';
import { RateLimit } from '../shared/rate-limit.ts';
import { SnapshotReceiver } from './snapshot-receiver.ts';
import { sendSnapshot } from './snapshot-sender.ts';
import { timeout } from '../shared/timeout.ts';
import { networkLimits } from '../protocols.ts';
import type { PeerDirectory, RequestHandler, SnapshotOffer, SnapshotReader, SnapshotSendOptions } from '../types.ts';

const connectTimeoutMs = 10_000;
/** The window to use when sharing the raft stream's connection. A fast link transfers this much in a few milliseconds. */
const sharedWindowBytes = 256 * 1024;

/**
 * `/raftpad/snapshot/1` transfers snapshots between members.
 *
 * Each transfer gets its own TCP connection, so that heartbeats do not queue behind the data. If the sender cannot dial
 * the receiver, it uses the existing connection with a smaller window.
 */
export class SnapshotProtocol {
  readonly #host: Host;
  readonly #directory: PeerDirectory;
  readonly #requests: Pick<RequestHandler, 'onSnapshotOffer'>;
  readonly #notices: MisbehaviourReporter;
  readonly #sending = new Map<MemberId, AbortController>();
  readonly #receiving = new Map<MemberId, SnapshotReceiver>();
  readonly #attempts = new RateLimit({ burst: 20, perSecond: 2 });
  #stopped = false;

  constructor(
    host: Host,
    directory: PeerDirectory,
    requests: Pick<RequestHandler, 'onSnapshotOffer'>,
    notices: MisbehaviourReporter,
  ) {
    this.#host = host;
    this.#directory = directory;
    this.#requests = requests;
    this.#notices = notices;
  }

  async start(): Promise<void> {
    const handler = (stream: Stream, connection: Connection): void => this.#accept(stream, connection);
    await this.#host.libp2p.handle(this.#host.protocols.snapshot, handler, {
      maxInboundStreams: 2,
      maxOutboundStreams: 2,
    });
  }

  /** Ends the transfers with peers that are no longer members. */
  membersChanged(): void {
    for (const [peer, controller] of this.#sending) if (!this.#isMember(peer)) controller.abort(notAMember());
    for (const [peer, receiver] of this.#receiving)
      if (!this.#isMember(peer)) receiver.end('The sender is no longer a member.');
  }

  stop(): void {
    this.#stopped = true;
    for (const controller of this.#sending.values()) controller.abort(new SnapshotBrokenOffError('Raftpad stopped.'));
    for (const receiver of this.#receiving.values()) receiver.end('Raftpad stopped.');
  }

  /** See `Network.sendSnapshot`. */
  async send(to: MemberId, offer: SnapshotOffer, reader: SnapshotReader, options: SnapshotSendOptions): Promise<void> {
    this.#sending.get(to)?.abort(new SnapshotBrokenOffError('A newer attempt replaced this one.'));
    const controller = new AbortController();
    this.#sending.set(to, controller);
    const cancel = (): void => controller.abort(new SnapshotBrokenOffError('The sender cancelled the transfer.'));
    options.signal.addEventListener('abort', cancel);
    if (options.signal.aborted) cancel();
    if (this.#stopped || !this.#isMember(to)) controller.abort(notAMember());
    try {
      await this.#send(to, offer, reader, options, controller.signal);
    } finally {
      options.signal.removeEventListener('abort', cancel);
      if (this.#sending.get(to) === controller) this.#sending.delete(to);
    }
  }

  async #send(
    to: MemberId,
    offer: SnapshotOffer,
    reader: SnapshotReader,
    { onProgress }: SnapshotSendOptions,
    signal: AbortSignal,
  ): Promise<void> {
    const { stream, connection } = await this.#open(to, signal);
    const isDedicated = this.#host.isDedicated(connection);
    try {
      await sendSnapshot(stream, {
        offer,
        reader,
        windowBytes: isDedicated ? networkLimits.snapshotWindowBytes : sharedWindowBytes,
        signal,
        onProgress,
        onBroken: (reason) => this.#notices.raise('bad-frame', to, `snapshot: ${reason}`),
      });
    } finally {
      if (isDedicated) connection.abort(new Error('done'));
    }
  }

  /** Throws UnreachableError, or the abort reason of `signal`. */
  async #open(to: MemberId, signal: AbortSignal): Promise<{ stream: Stream; connection: Connection }> {
    using timed = timeout(signal, connectTimeoutMs);
    try {
      const connection = await this.#connect(to, timed.signal);
      try {
        return {
          stream: await connection.newStream(this.#host.protocols.snapshot, { signal: timed.signal }),
          connection,
        };
      } catch (error) {
        if (this.#host.isDedicated(connection)) connection.abort(new Error('no stream'));
        throw error;
      }
    } catch (error) {
      signal.throwIfAborted();
      throw new UnreachableError(`No connection for a snapshot: ${reasonOf(error)}.`);
    }
  }

  async #connect(to: MemberId, signal: AbortSignal): Promise<Connection> {
    const open = this.#host.connection(to);
    if (open?.direct === false) return open;
    try {
      return await this.#host.connectDedicated(to, this.#directory.addressesOf(to), signal);
    } catch (error) {
      const shared = this.#host.connection(to);
      if (shared === null || signal.aborted) throw error;
      return shared;
    }
  }

  #accept(stream: Stream, connection: Connection): void {
    const peer = asMemberId(connection.remotePeer.toString());
    if (!this.#isMember(peer)) {
      stream.abort(new ProtocolError('members only'));
      this.#notices.raise('stranger-refused', peer, 'it opened the snapshot protocol, which is for members only');
      return;
    }
    // A sender that cannot dial us shares the raft stream's connection instead.
    const shared = connection.streams.some(({ protocol }) => protocol === this.#host.protocols.raft);
    if (!shared) this.#host.dedicate(connection);
    void this.#receive(peer, stream).then(() => {
      if (!shared) connection.abort(new Error('done'));
    });
  }

  async #receive(peer: MemberId, stream: Stream): Promise<void> {
    const previous = this.#receiving.get(peer);
    previous?.end('A newer attempt replaced this one.');
    const receiver = new SnapshotReceiver(stream, {
      onOffer: async (offer) => {
        if (!this.#attempts.take(peer, performance.now())) return { type: 'refused', reason: 'Too many attempts.' };
        await previous?.done;
        if (this.#receiving.get(peer) !== receiver)
          return { type: 'refused', reason: 'A newer attempt replaced this one.' };
        return this.#requests.onSnapshotOffer(peer, offer);
      },
      onBroken: (reason) => this.#notices.raise('bad-frame', peer, `snapshot: ${reason}`),
    });
    this.#receiving.set(peer, receiver);
    if (this.#stopped) receiver.end('Raftpad stopped.');
    await receiver.done;
    if (this.#receiving.get(peer) === receiver) this.#receiving.delete(peer);
  }

  #isMember(peer: MemberId): boolean {
    return this.#directory.membershipOf(peer).type === 'member';
  }
}

function notAMember(): Error {
  return new UnreachableError('The peer is not a member.');
}
