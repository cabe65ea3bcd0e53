import { randomBytes } from 'node:crypto';
import type { Connection, Stream } from '@libp2p/interface';
import { asMemberId } from '../../raft/types.ts';
import type { MemberId } from '../../raft/types.ts';
import { DecodeError } from '../../wire/checks.ts';
import { longDialTimeouts } from '../transport/dialing.ts';
import { IncompatibleVersionError, ProtocolError, reasonOf, UnreachableError } from '../errors.ts';
import { fieldLimits } from '../codec/frame-codec.ts';
import { closeAfterLastFrame, exchangeFrames, readFrame, writeFrame } from '../transport/framing.ts';
import type { Host } from '../transport/host.ts';
import {
  decodeInviteHello,
  decodeInviteProof,
  decodeInviteReply,
  encodeInviteHello,
  encodeInviteProof,
  encodeInviteReply,
} from './invite-frame-codec.ts';
import type { InviteReply } from './invite-frame-codec.ts';
import * as proofs from './invite-proof.ts';
import { maxApprovalBytes, encodeWithinLimit } from '../shared/approval-size.ts';
import type { MisbehaviourReporter } from '../shared/misbehaviour-reporter.ts';
import { detectNewerVersion, isUnsupported } from '../shared/protocol-versions.ts';
import { OpenRequestLimit, RateLimit, remoteHost } from '../shared/rate-limit.ts';
import { timeout } from '../shared/timeout.ts';
import { networkLimits } from '../protocols.ts';
import type { Invitation, InviteAnswer, InviteRegistry, LocalMember } from '../types.ts';

/**
 * Covers the DNS lookup, connecting and the challenge. It is short because the newcomer can try other members if this
 * one is asleep.
 */
const connectTimeoutMs = 5_000;
/** Slightly longer than the member's own timeout for getting the admission committed. */
const admissionTimeoutMs = 25_000;

/**
 * `/raftpad/invite/3` lets any member admit a newcomer that holds an invite, without approval. First the member proves
 * that it knows the invite, then the newcomer does. A peer that cannot prove this learns nothing.
 */
export class InviteProtocol {
  readonly #host: Host;
  readonly #member: LocalMember;
  readonly #invites: InviteRegistry | null;
  readonly #notices: MisbehaviourReporter;
  readonly #perPeer = new RateLimit({ burst: 10, perSecond: 0.5 });
  // A whole room may join at once, possibly from one address. Pending requests are cheap, and share a single membership
  // change.
  readonly #perAddress = new RateLimit({ burst: 80, perSecond: 4 });
  readonly #openRequests = new OpenRequestLimit({ total: 120, perAddress: 40 });
  /** Unknown invites get a challenge too, with this random key, so that a stranger cannot detect which invites exist. */
  readonly #fakeKey = new Uint8Array(randomBytes(proofs.inviteBytes.publicKey));

  constructor(host: Host, member: LocalMember, invites: InviteRegistry | null, notices: MisbehaviourReporter) {
    this.#host = host;
    this.#member = member;
    this.#invites = invites;
    this.#notices = notices;
  }

  async start(): Promise<void> {
    const handler = (stream: Stream, connection: Connection): void => void this.#serve(stream, connection);
    await this.#host.libp2p.handle(this.#host.protocols.invite, handler, {
      maxInboundStreams: 2,
      maxOutboundStreams: 2,
    });
  }

  /** Throws IncompatibleVersionError or UnreachableError, even if the exchange fails after connecting. */
  async ask(
    { peer, addresses: knownAddresses }: { readonly peer: MemberId; readonly addresses: Iterable<string> },
    invitation: Invitation,
    signal: AbortSignal,
  ): Promise<InviteAnswer> {
    using connecting = timeout(signal, connectTimeoutMs);
    using answering = timeout(signal, connectTimeoutMs + networkLimits.helloTimeoutMs + admissionTimeoutMs);
    let stream: Stream | null = null;
    try {
      const connection = await this.#host.connect(peer, knownAddresses, connecting.signal, longDialTimeouts);
      stream = await connection
        .newStream(this.#host.protocols.invite, { signal: connecting.signal })
        .catch(async (error: unknown) => {
          if (!isUnsupported(error)) throw error;
          throw new IncompatibleVersionError(
            await detectNewerVersion(connection, this.#host.protocols.invite, connecting.signal),
          );
        });
      return await this.#prove(stream, peer, invitation, {
        connecting: connecting.signal,
        answering: answering.signal,
      });
    } catch (error) {
      if (error instanceof IncompatibleVersionError) throw error;
      if (error instanceof DecodeError) this.#notices.raise('bad-frame', peer, `invite reply: ${error.message}`);
      throw new UnreachableError(`Joining by invite failed: ${reasonOf(error)}.`);
    } finally {
      stream?.abort(new Error('done'));
    }
  }

  async #prove(
    stream: Stream,
    peer: MemberId,
    { secret, clusterId, inviter, ...kind }: Invitation,
    { connecting, answering }: { readonly connecting: AbortSignal; readonly answering: AbortSignal },
  ): Promise<InviteAnswer> {
    const key = await proofs.inviteKey(secret, clusterId, inviter.member);
    const publicKey = key.publicKey.raw;
    const inviteId = proofs.inviteIdOf(publicKey, kind);
    const newcomerNonce = new Uint8Array(randomBytes(proofs.inviteBytes.nonce));
    const hello = encodeInviteHello({ inviteId, nonce: newcomerNonce });
    const challenge = decodeInviteReply(
      await exchangeFrames(stream, hello, networkLimits.publicFrameBytes, connecting),
    );
    if (challenge.type === 'refused' && challenge.reason === 'busy') return challenge;
    if (challenge.type !== 'challenge') throw new ProtocolError('expected a challenge');

    const { self } = this.#host;
    const memberNonce = challenge.nonce;
    const exchange = { clusterId, inviteId, newcomer: self, member: peer, newcomerNonce, memberNonce };
    // A peer that does not know the invite gets neither a signature nor our name.
    if (!proofs.isMemberProof(challenge.proof, publicKey, exchange)) return { type: 'not-known' };
    const signature = await proofs.newcomerProof(key, exchange);
    const addresses = this.#host.addresses().slice(0, fieldLimits.addresses);
    const proof = encodeInviteProof({ signature, name: this.#member.hello().name, addresses });
    const reply = decodeInviteReply(await exchangeFrames(stream, proof, maxApprovalBytes, answering));
    if (reply.type === 'challenge') throw new ProtocolError('a second challenge');
    if (reply.type === 'refused') return reply;
    const { answer } = reply;
    if (answer.type !== 'approved' || answer.clusterId !== clusterId) throw new ProtocolError('no approval');
    return answer;
  }

  async #serve(stream: Stream, connection: Connection): Promise<void> {
    const peer = asMemberId(connection.remotePeer.toString());
    const address = remoteHost(connection);
    const isAllowed = this.#take(peer, address);
    try {
      const reply = isAllowed
        ? await this.#replyTo(peer, stream).finally(() => this.#openRequests.release(peer))
        : busy;
      // Don't reveal whether the invite is unknown or the proof is wrong.
      if (reply === null) return;
      writeFrame(stream, encodeReply(reply));
      await closeAfterLastFrame(stream, networkLimits.helloTimeoutMs);
    } catch (error) {
      // A lost stream is normal: the newcomer leaves if this member does not know the invite.
      if (error instanceof DecodeError || error instanceof ProtocolError) {
        this.#notices.raise('bad-frame', peer, `invite: ${error.message}`);
      }
    } finally {
      stream.abort(new Error('done'));
    }
  }

  #take(peer: MemberId, address: string): boolean {
    const nowMs = performance.now();
    if (!this.#perAddress.take(address, nowMs) || !this.#perPeer.take(peer, nowMs)) return false;
    return this.#openRequests.take(peer, address);
  }

  async #replyTo(peer: MemberId, stream: Stream): Promise<InviteReply | null> {
    const invites = this.#invites;
    using timed = timeout(null, networkLimits.helloTimeoutMs);
    const hello = decodeInviteHello(await readFrame(stream, networkLimits.publicFrameBytes, timed.signal));
    const found = invites?.find(hello.inviteId) ?? null;
    const exchange: proofs.InviteExchange = {
      clusterId: found?.clusterId ?? '',
      inviteId: hello.inviteId,
      newcomer: peer,
      member: this.#host.self,
      newcomerNonce: hello.nonce,
      memberNonce: new Uint8Array(randomBytes(proofs.inviteBytes.nonce)),
    };
    const publicKey = found?.publicKey ?? this.#fakeKey;
    const challenge = encodeInviteReply({
      type: 'challenge',
      nonce: exchange.memberNonce,
      proof: proofs.memberProof(publicKey, exchange),
    });
    const frame = await exchangeFrames(stream, challenge, networkLimits.publicFrameBytes, timed.signal);
    const { signature, name, addresses } = decodeInviteProof(frame);
    const isProven = await proofs.isNewcomerProof(signature, publicKey, exchange);
    if (!isProven || found === null || invites === null) return null;
    const answer = await invites.admit(hello.inviteId, { peer, name, addresses });
    return answer.type === 'refused' ? answer : { type: 'answer', answer };
  }
}

const busy: InviteReply = { type: 'refused', reason: 'busy' };

function encodeReply(reply: InviteReply): Uint8Array {
  if (reply.type !== 'answer') return encodeInviteReply(reply);
  return encodeWithinLimit(reply.answer, maxApprovalBytes, (answer) => encodeInviteReply({ type: 'answer', answer }));
}
