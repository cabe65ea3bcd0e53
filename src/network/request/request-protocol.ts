import type { Connection, Stream } from '@libp2p/interface';
import { asMemberId } from '../../raft/types.ts';
import type { MemberId } from '../../raft/types.ts';
import { DecodeError } from '../../wire/checks.ts';
import { ProtocolError, reasonOf, UnreachableError } from '../errors.ts';
import type { MisbehaviourReporter } from '../shared/misbehaviour-reporter.ts';
import { RateLimit } from '../shared/rate-limit.ts';
import { timeout } from '../shared/timeout.ts';
import { FrameConversation } from '../transport/frame-conversation.ts';
import type { Host } from '../transport/host.ts';
import { networkLimits } from '../protocols.ts';
import type { PeerDirectory, RequestResponder, RequestStream } from '../types.ts';

const openTimeoutMs = 5_000;
/**
 * The response timeout. Even an idle member answers a trace request within two seconds, or seven in the largest
 * cluster.
 */
const answerTimeoutMs = 10_000;
/** Generous, because a slow watcher may take a while to send its next request. */
const requestTimeoutMs = 60_000;
const streamsPerMember = 4;

export interface RequestService {
  readonly name: 'trace' | 'image';
  /** The rate limit for new streams, per member. */
  readonly streamsPerSecond: number;
  /** The maximum number of unanswered requests on one stream. */
  readonly openRequests: number;
  /** Returns null if this laptop has nothing to serve. */
  respondTo(peer: MemberId): RequestResponder | null;
}

/**
 * A request–response protocol between members. `/raftpad/trace/1` serves events for the lab's live view, and
 * `/raftpad/image/2` serves chunks of attachments.
 *
 * These streams share a connection with the raft stream. Every response needs a request, so the requester decides how
 * much can be queued ahead of a heartbeat.
 */
export class RequestProtocol {
  readonly #host: Host;
  readonly #directory: Pick<PeerDirectory, 'membershipOf'>;
  readonly #service: RequestService;
  readonly #notices: MisbehaviourReporter;
  /** The number of open inbound streams per member. */
  readonly #streams = new Map<MemberId, number>();
  readonly #opened: RateLimit;

  constructor(
    host: Host,
    directory: Pick<PeerDirectory, 'membershipOf'>,
    service: RequestService,
    notices: MisbehaviourReporter,
  ) {
    this.#host = host;
    this.#directory = directory;
    this.#service = service;
    this.#opened = new RateLimit({ burst: 20, perSecond: service.streamsPerSecond });
    this.#notices = notices;
  }

  async start(): Promise<void> {
    const handler = (stream: Stream, connection: Connection): void => void this.#accept(stream, connection);
    const limits = { maxInboundStreams: streamsPerMember, maxOutboundStreams: streamsPerMember };
    await this.#host.libp2p.handle(this.#host.protocols[this.#service.name], handler, limits);
  }

  /** Throws UnreachableError. */
  async open(peer: MemberId): Promise<RequestStream> {
    const connection = this.#host.connection(peer);
    if (connection === null) throw new UnreachableError('The member is not connected.');
    using timed = timeout(null, openTimeoutMs);
    try {
      const stream = await connection.newStream(this.#host.protocols[this.#service.name], { signal: timed.signal });
      const conversation = this.#converse(stream);
      const close = (): void => stream.abort(new Error('no more requests'));
      return {
        ask: (request, decode) =>
          this.#ask(peer, conversation, request, decode).catch((error: unknown) => {
            close(); // a late answer would be taken for that of the next request
            throw error;
          }),
        close,
      };
    } catch (error) {
      throw new UnreachableError(`The member accepts no requests: ${reasonOf(error)}.`);
    }
  }

  #converse(stream: Stream): FrameConversation {
    return new FrameConversation(stream, networkLimits.requestFrameBytes, this.#service.openRequests);
  }

  async #ask<Answer>(
    peer: MemberId,
    conversation: FrameConversation,
    request: Uint8Array,
    decode: (answer: Uint8Array) => Answer,
  ): Promise<Answer> {
    using timed = timeout(null, answerTimeoutMs);
    try {
      conversation.send(request);
      return decode(await conversation.next(timed.signal));
    } catch (error) {
      this.#reportInvalid(peer, error);
      throw new UnreachableError(`The member sent no answer: ${reasonOf(error)}.`);
    }
  }

  async #accept(stream: Stream, connection: Connection): Promise<void> {
    const peer = asMemberId(connection.remotePeer.toString());
    if (!this.#isMember(peer)) {
      stream.abort(new ProtocolError('members only'));
      this.#notices.raise(
        'stranger-refused',
        peer,
        `it opened the ${this.#service.name} protocol, which is for members only`,
      );
      return;
    }
    const open = this.#streams.get(peer) ?? 0;
    if (open >= streamsPerMember || !this.#opened.take(peer, performance.now())) {
      stream.abort(new ProtocolError('too many streams'));
      return;
    }
    this.#streams.set(peer, open + 1);
    try {
      await this.#serve(stream, peer);
    } catch (error) {
      this.#reportInvalid(peer, error);
    } finally {
      stream.abort(new Error('done'));
      const left = (this.#streams.get(peer) ?? 1) - 1;
      if (left === 0) this.#streams.delete(peer);
      else this.#streams.set(peer, left);
    }
  }

  /** Answers requests until the stream closes or the peer is no longer a member. */
  async #serve(stream: Stream, peer: MemberId): Promise<void> {
    const conversation = this.#converse(stream);
    const responder = this.#service.respondTo(peer);
    if (responder === null) return;
    try {
      while (this.#isMember(peer)) {
        const timed = timeout(null, requestTimeoutMs);
        const request = await conversation.next(timed.signal).finally(() => timed.clear());
        const answer = await responder.answer(request);
        if (!this.#isMember(peer)) return;
        if (answer.byteLength > networkLimits.requestFrameBytes) throw new Error('the answer is too large');
        conversation.send(answer);
      }
    } finally {
      responder.close();
    }
  }

  #reportInvalid(peer: MemberId, error: unknown): void {
    if (error instanceof DecodeError || error instanceof ProtocolError) {
      this.#notices.raise('bad-frame', peer, `${this.#service.name}: ${error.message}`);
    }
  }

  #isMember(peer: MemberId): boolean {
    return this.#directory.membershipOf(peer).type === 'member';
  }
}
